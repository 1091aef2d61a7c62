paths:
  /v1/auth/links:
    post:
      operationId: auth.links.create
      summary: Create a one-time code that signs the caller in to the console at /signin#CODE
      responses:
        "201":
          description: The code, which is shown once
          content:
            application/json:
              schema:
                type: object
                required: [code, expires_at]
                properties:
                  code: { type: string }
                  expires_at: { $ref: "#/components/schemas/Time" }
  /v1/auth/links/redeem:
    post:
      operationId: auth.links.redeem
      summary: Sign in to the console with a one-time code and set the session cookie
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [code]
              properties:
                code: { type: string }
                totp: { type: [string, "null"], description: The authenticator code; required if the user has an authenticator. }
      responses:
        "200": { $ref: "#/components/responses/ConsoleSession" }
