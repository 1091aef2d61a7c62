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
      summary: Get the digest, ports, volumes and health check of an image without creating a release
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
                  health_check:
                    type: object
                    description: The image's HEALTHCHECK, if it has one. A number is 0 where the image does not set it.
                    required: [command, interval_seconds, timeout_seconds, start_period_seconds, retries]
                    properties:
                      command: { type: array, items: { type: string } }
                      interval_seconds: { type: integer }
                      timeout_seconds: { type: integer }
                      start_period_seconds: { type: integer }
                      retries: { type: integer }
