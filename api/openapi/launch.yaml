paths:
  /v1/orgs/{org_id}/envs/{env_id}/default-hostname:
    get:
      operationId: hostnames.default
      summary: Get the environment's default hostname under the cluster's app domain
      responses:
        "200":
          description: Both fields are null unless edge.app_domain is set. The name is served once a route has it.
          content:
            application/json:
              schema:
                type: object
                required: [app_domain, hostname]
                properties:
                  app_domain: { type: [string, "null"] }
                  hostname: { type: [string, "null"] }
  /v1/orgs/{org_id}/apps/{app_id}/inspect-image:
    post:
      operationId: images.inspect
      summary: Get the digest, ports and volumes of an image without creating a release
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [image_ref]
              properties:
                image_ref: { type: string }
      responses:
        "200":
          description: The image that the reference currently resolves to
          content:
            application/json:
              schema:
                type: object
                required: [image_digest, exposed_ports]
                properties:
                  image_digest: { type: string }
                  exposed_ports: { type: array, items: { type: string }, description: "As in EXPOSE, such as 80/tcp." }
                  volumes: { type: array, items: { type: string }, description: The paths of VOLUME. }
