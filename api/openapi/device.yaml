paths:
  /v1/auth/device/start:
    post:
      operationId: auth.device.start
      summary: Start a device login, which the user approves in a browser
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                client_name: { type: [string, "null"], maxLength: 64, description: The application name shown on the approval page. }
                scopes: { type: [array, "null"], items: { type: string }, description: Defaults to all of the user's permissions. }
      responses:
        "200":
          description: Show the user code and the URL, then poll with the device code
          content:
            application/json:
              schema:
                type: object
                required: [device_code, user_code, verification_url, verification_url_complete, expires_in, interval]
                properties:
                  device_code: { type: string }
                  user_code: { type: string, pattern: "^[A-Z]{4}-[A-Z]{4}$" }
                  verification_url: { type: string }
                  verification_url_complete: { type: string }
                  expires_in: { type: integer }
                  interval: { type: integer }
  /v1/auth/device/token:
    post:
      operationId: auth.device.token
      summary: Poll for the tokens of a device login
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [device_code]
              properties:
                device_code: { type: string }
      responses:
        "200": { $ref: "#/components/responses/TokenPair" }
  /v1/auth/device/decide:
    post:
      operationId: auth.device.decide
      summary: Approve or deny a device login; requires a console session
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [user_code, decision]
              properties:
                user_code: { type: string }
                decision: { enum: [approve, deny] }
      responses:
        "200":
          description: The decision was recorded
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties:
                  status: { enum: [approved, denied] }
  /v1/auth/refresh:
    post:
      operationId: auth.refresh
      summary: Exchange a refresh token for a new pair; a retry with the same nonce within a minute returns the same pair
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [refresh_token, nonce]
              properties:
                refresh_token: { type: string }
                nonce: { type: string, pattern: "^[A-Za-z0-9._:-]{16,128}$" }
      responses:
        "200": { $ref: "#/components/responses/TokenPair" }
  /v1/auth/revoke:
    post:
      operationId: auth.revoke
      summary: Revoke a token and the sign-in that it belongs to
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token]
              properties:
                token: { type: string }
      responses:
        "200":
          description: Revoked; also returned for an unknown token
          content:
            application/json:
              schema:
                type: object
                required: [revoked]
                properties:
                  revoked: { const: true }
components:
  responses:
    TokenPair:
      description: The access token and the refresh token, shown once
      content:
        application/json:
          schema:
            type: object
            required: [access_token, refresh_token, token_type, expires_in, expires_at, refresh_expires_at, scopes]
            properties:
              access_token: { type: string }
              refresh_token: { type: string }
              token_type: { const: Bearer }
              expires_in: { type: integer }
              expires_at: { $ref: "#/components/schemas/Time" }
              refresh_expires_at: { $ref: "#/components/schemas/Time" }
              scopes: { type: array, items: { type: string } }
