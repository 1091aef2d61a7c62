paths:
  /v1/bootstrap:
    get:
      operationId: bootstrap.status
      summary: Check whether the cluster has its first operator
      responses:
        "200":
          description: The state of the cluster
          content:
            application/json:
              schema:
                type: object
                required: [bootstrapped]
                properties:
                  bootstrapped: { type: boolean }
    post:
      operationId: bootstrap.run
      summary: Create a cluster's first operator, org and token, or restore an operator's access with a recovery code
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [code, email]
              properties:
                code: { type: string, description: "The bootstrap or recovery code, from the file in the server's data directory." }
                email: { type: string, maxLength: 254 }
                password: { type: [string, "null"], minLength: 12, maxLength: 1024 }
                org_name: { type: string, description: Required for the first operator., minLength: 1, maxLength: 64 }
                keep_sign_in: { type: [boolean, "null"], description: "With a recovery code: the operator retains their authenticator and sessions." }
      responses:
        "201":
          description: The org (or the user, after a recovery), the receipt with the ids of the user, org and token, and the token, which is shown once
          content:
            application/json:
              schema:
                type: object
                required: [resource, receipt, secret]
                properties:
                  resource:
                    anyOf:
                      - { $ref: "#/components/schemas/Org" }
                      - { $ref: "#/components/schemas/User" }
                  receipt: { $ref: "#/components/schemas/Receipt" }
                  secret: { type: [string, "null"] }
  /v1/bootstrap/reset-password:
    post:
      operationId: bootstrap.reset_password
      summary: Exchange this server's recovery code for an invitation that resets an operator's password and authenticator
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [code, email]
              properties:
                code: { type: string, description: "The recovery code, from the file in this server's data directory." }
                email: { type: string, maxLength: 254 }
      responses:
        "200":
          description: The invitation, which is shown once
          content:
            application/json:
              schema:
                type: object
                required: [secret]
                properties:
                  secret: { type: string }
