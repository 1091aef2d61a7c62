paths:
  /v1/cluster/authority:
    get:
      operationId: cluster.authority.get
      summary: Get the cluster CA and the progress of its rotation
      responses:
        "200":
          description: The cluster CA
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Authority" }
  /v1/cluster/authority/rotate:
    post:
      operationId: cluster.authority.rotate
      summary: Start a CA rotation, which distributes a new CA, issues from it, and then drops the old one
      responses:
        "200": { $ref: "#/components/responses/AuthorityMutation" }
  /v1/cluster/authority/advance:
    post:
      operationId: cluster.authority.advance
      summary: Advance the CA rotation to its next step now
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                force: { type: boolean, description: "Advance even if members are still awaited. They must enroll again." }
      responses:
        "200": { $ref: "#/components/responses/AuthorityMutation" }
components:
  responses:
    AuthorityMutation:
      description: The cluster CA and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Authority" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Authority:
      type: object
      required: [step, fingerprint, other_fingerprint, certificates, next_step_at, awaited]
      properties:
        step: { enum: [settled, trusting, issuing] }
        fingerprint: { type: string, description: "SHA-256 of the issuing CA's certificate." }
        other_fingerprint: { type: [string, "null"], description: "The fingerprint of the second trusted CA during a rotation." }
        certificates: { type: string, description: "The CA certificates to trust as PEM, the issuing CA first." }
        next_step_at: { type: [string, "null"], format: date-time, description: "The earliest time at which the rotation advances automatically." }
        awaited:
          type: array
          description: The members that have not applied the current step.
          items:
            type: object
            required: [kind, id, name]
            properties:
              kind: { enum: [server, node, edge] }
              id: { $ref: "#/components/schemas/Id" }
              name: { type: string }
