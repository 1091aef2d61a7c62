paths:
  /v1/auth/login:
    post:
      operationId: auth.login
      summary: Sign in to the console and set the session cookie
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [email, password]
              properties:
                email: { type: string }
                password: { type: string }
                totp: { type: [string, "null"], description: The authenticator code; required if the user has an authenticator. }
      responses:
        "200": { $ref: "#/components/responses/ConsoleSession" }
  /v1/auth/logout:
    post:
      operationId: auth.logout
      summary: Sign out of the console
      responses:
        "200":
          description: Signed out
          content:
            application/json:
              schema:
                type: object
                required: [signed_out]
                properties:
                  signed_out: { const: true }
  /v1/auth/step-up:
    post:
      operationId: auth.step_up
      summary: Re-authenticate with the password, or with an authenticator code if the user has one; replaces the session cookie
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                password: { type: [string, "null"] }
                totp: { type: [string, "null"] }
      responses:
        "200": { $ref: "#/components/responses/ConsoleSession" }
  /v1/auth/password:
    post:
      operationId: auth.password
      summary: Change the password and end the user's other console sessions
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [current_password, new_password]
              properties:
                current_password: { type: string }
                new_password: { type: string, minLength: 12, maxLength: 1024 }
                totp: { type: [string, "null"] }
      responses:
        "200": { $ref: "#/components/responses/ConsoleSession" }
  /v1/auth/totp:
    post:
      operationId: auth.totp.enrol
      summary: Create an authenticator secret, which is shown once and takes effect when confirmed
      responses:
        "200":
          description: The secret to enter in an authenticator app
          content:
            application/json:
              schema:
                type: object
                required: [secret, uri]
                properties:
                  secret: { type: string, description: The secret in base 32. }
                  uri: { type: string, description: "An otpauth:// URI for a QR code." }
  /v1/auth/totp/confirm:
    post:
      operationId: auth.totp.confirm
      summary: Confirm an authenticator with its first code, so that every sign-in requires one; replaces the session cookie
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [code]
              properties:
                code: { type: string }
      responses:
        "200": { $ref: "#/components/responses/ConsoleSession" }
  /v1/auth/totp/remove:
    post:
      operationId: auth.totp.remove
      summary: Remove the authenticator; replaces the session cookie
      responses:
        "200": { $ref: "#/components/responses/ConsoleSession" }
  /v1/auth/invitations/accept:
    post:
      operationId: auth.invitations.accept
      summary: Accept an invitation and set the password
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token, password]
              properties:
                token: { type: string }
                password: { type: string, minLength: 12, maxLength: 1024 }
      responses:
        "200":
          description: The user can now sign in
          content:
            application/json:
              schema:
                type: object
                required: [user_id, email]
                properties:
                  user_id: { $ref: "#/components/schemas/Id" }
                  email: { type: string }
components:
  responses:
    ConsoleSession:
      description: The signed-in user; the response sets the session cookie
      content:
        application/json:
          schema:
            type: object
            required: [user_id, email, csrf_token, expires_at]
            properties:
              user_id: { $ref: "#/components/schemas/Id" }
              email: { type: string }
              csrf_token: { type: string, description: Send it as X-CSRF-Token with every request other than GET. }
              expires_at: { $ref: "#/components/schemas/Time" }
