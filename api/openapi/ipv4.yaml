paths:
  /v1/orgs/{org_id}/envs/{env_id}/ipv4:
    get:
      operationId: ipv4.get
      summary: Get the IPv4 address of an environment
      responses:
        "200":
          description: The address, if it has one
          content:
            application/json:
              schema: { $ref: "#/components/schemas/EnvIpv4" }
    put:
      operationId: ipv4.enable
      summary: Allocate an IPv4 address to the environment from the operator's pool
      responses:
        "200": { $ref: "#/components/responses/Ipv4Mutation" }
    delete:
      operationId: ipv4.disable
      summary: Release the IPv4 address, unless a route requires it
      parameters:
        - name: force
          in: query
          description: "Release the address even if routes require it. Operators only."
          schema: { type: boolean, default: false }
      responses:
        "200": { $ref: "#/components/responses/Ipv4Mutation" }
components:
  responses:
    Ipv4Mutation:
      description: The address and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/EnvIpv4" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    EnvIpv4:
      type: object
      required: [env_id, org_id, resource_version, enabled, address, allocated_at]
      properties:
        env_id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1, description: The version of the environment. }
        enabled: { type: boolean }
        address: { type: [string, "null"] }
        allocated_at: { type: [string, "null"], format: date-time }
