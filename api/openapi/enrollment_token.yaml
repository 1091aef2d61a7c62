paths:
  /v1/enrollment-tokens:
    get:
      operationId: enrollment_tokens.list
      summary: List enrollment tokens, without their secrets
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/EnrollmentToken" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: enrollment_tokens.create
      summary: Create a single-use token that enrolls one machine; its secret is shown once
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [kind]
              properties:
                kind: { enum: [node, edge, server] }
                expires_in_seconds: { type: [integer, "null"], minimum: 300, maximum: 86400, default: 3600 }
                labels:
                  description: Labels for the new node. They override the labels that the machine reports.
                  type: [object, "null"]
                  additionalProperties: { type: string }
      responses:
        "201": { $ref: "#/components/responses/EnrollmentTokenMutation" }
        "200": { $ref: "#/components/responses/EnrollmentTokenMutation" }
  /v1/enrollment-tokens/{token_id}:
    get:
      operationId: enrollment_tokens.get
      summary: Get an enrollment token, without its secret
      responses:
        "200":
          description: The token
          content:
            application/json:
              schema: { $ref: "#/components/schemas/EnrollmentToken" }
    delete:
      operationId: enrollment_tokens.revoke
      summary: Revoke an enrollment token; a consumed token is unchanged
      responses:
        "200":
          description: Revoked
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    EnrollmentTokenMutation:
      description: The token, the receipt and, in the first response only, the secret
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt, secret]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/EnrollmentToken" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
              secret: { type: [string, "null"], description: Null in a replay. }
  schemas:
    EnrollmentToken:
      type: object
      required: [id, created_at, updated_at, resource_version, kind, status, expires_at, labels, by_id]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { description: When it was revoked., type: string, format: date-time }
        resource_version: { type: integer, minimum: 1 }
        kind: { enum: [node, edge, server] }
        status: { enum: [open, expired, consumed, revoked] }
        expires_at: { $ref: "#/components/schemas/Time" }
        labels: { type: object, additionalProperties: { type: string } }
        by_id: { type: [string, "null"], description: The member that used it. }
