paths:
  /v1/cli-sessions:
    post:
      operationId: cli_sessions.create
      summary: Create a single-use code that opens the CLI in the browser
      description: >-
        Connect a WebSocket with the subprotocol vt.exec.v1 to connect_url on any server, and send the code as the token of the hello frame.
        The frame's env may set VT_ORG, VT_PROJECT, VT_APP and VT_ENV. A refusal, such as sandbox_unavailable or busy, arrives as an exit frame.
      responses:
        "201":
          description: The code, which is shown once
          content:
            application/json:
              schema:
                type: object
                required: [code, connect_url, expires_at]
                properties:
                  code: { type: string }
                  connect_url: { type: string }
                  expires_at: { $ref: "#/components/schemas/Time" }
  /v1/cli-sessions/redeem:
    post:
      operationId: cli_sessions.redeem
      summary: Exchange a code for the token of a CLI session; called by the server that runs the session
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
        "200":
          description: A token with the scopes of the console session, valid for at most an hour
          content:
            application/json:
              schema:
                type: object
                required: [id, secret, user_id, console_token_id, expires_at]
                properties:
                  id: { $ref: "#/components/schemas/Id" }
                  secret: { type: string }
                  user_id: { $ref: "#/components/schemas/Id" }
                  console_token_id: { $ref: "#/components/schemas/Id" }
                  expires_at: { $ref: "#/components/schemas/Time" }
