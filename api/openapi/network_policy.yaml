# Generated from NetworkPolicyFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/envs/{env_id}/network-policies:
    get:
      operationId: network_policies.list
      summary: List the network policies from and to an environment
      responses:
        "200":
          description: One page of results
          content:
            application/json:
              schema:
                type: object
                properties:
                  items:
                    type: array
                    items: { $ref: "#/components/schemas/NetworkPolicy" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: network_policies.create
      summary: Allow another environment of the org to connect to a TCP port of this one
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                from_env_id: { $ref: "#/components/schemas/Id" }
                port: { type: integer, minimum: 1, maximum: 65535 }
              required: [from_env_id, port]
      responses:
        "200": { $ref: "#/components/responses/NetworkPolicyMutation" }
        "201": { $ref: "#/components/responses/NetworkPolicyMutation" }
  /v1/orgs/{org_id}/network-policies/{network_policy_id}:
    get:
      operationId: network_policies.get
      summary: Get a network policy
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NetworkPolicy" }
    delete:
      operationId: network_policies.delete
      summary: Delete a network policy and close its open connections
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    NetworkPolicyMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/NetworkPolicy" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    NetworkPolicy:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        from_env_id: { $ref: "#/components/schemas/Id" }
        to_env_id: { $ref: "#/components/schemas/Id" }
        port: { type: integer, minimum: 1, maximum: 65535 }
      required: [id, resource_version, created_at, updated_at, from_env_id, to_env_id, port, org_id, project_id, app_id, env_id]
