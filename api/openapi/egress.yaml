paths:
  /v1/orgs/{org_id}/envs/{env_id}/egress:
    get:
      operationId: egress.get
      summary: Get the egress rules of an environment
      responses:
        "200":
          description: The requested and the effective rules
          content:
            application/json:
              schema: { $ref: "#/components/schemas/EnvEgress" }
    put:
      operationId: egress.set
      summary: Set the egress rules of an environment; open connections that they forbid are closed
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Egress" }
      responses:
        "200":
          description: The egress and the receipt
          content:
            application/json:
              schema:
                type: object
                required: [resource, receipt]
                properties:
                  resource: { oneOf: [{ $ref: "#/components/schemas/EnvEgress" }, { type: "null" }] }
                  receipt: { $ref: "#/components/schemas/Receipt" }
components:
  schemas:
    Egress:
      type: object
      required: [mode]
      properties:
        mode: { enum: [internet, list, none] }
        ipv4: { enum: ["off", nat64], description: "Whether IPv4 destinations are reachable. The default is nat64, which means that they are." }
        rules:
          type: array
          maxItems: 64
          description: The allowed destinations in mode list.
          items:
            type: object
            required: [cidr, port]
            properties:
              cidr: { type: string, description: "An IP prefix. An IPv4 prefix is stored in its NAT64 form, within 64:ff9b::/96." }
              port: { type: integer, minimum: 1, maximum: 65535, description: "A TCP and UDP port." }
    EnvEgress:
      type: object
      required: [env_id, org_id, resource_version, mode, rules, ipv4, effective, traffic]
      properties:
        env_id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1, description: The version of the environment. }
        mode: { enum: [internet, list, none] }
        ipv4: { enum: ["off", nat64], description: "Whether IPv4 destinations are reachable. The default is nat64, which means that they are." }
        rules: { type: array, items: { type: object } }
        effective:
          description: "The rules as limited by the cluster configuration."
          $ref: "#/components/schemas/Egress"
        traffic:
          type: object
          description: "Traffic with destinations outside the cluster since the agents started; up to 30 seconds old."
          required: [sent_bytes, received_bytes, flows]
          properties:
            sent_bytes: { type: integer }
            received_bytes: { type: integer }
            flows: { type: integer }
