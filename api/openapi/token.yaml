paths:
  /v1/auth/whoami:
    get:
      operationId: auth.whoami
      summary: Get the caller's identity and permissions
      responses:
        "200":
          description: The caller
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Caller" }
  /v1/auth/tokens:
    get:
      operationId: tokens.list
      summary: List the caller's tokens
      responses:
        "200":
          description: A page of tokens
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Token" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: tokens.create
      summary: Create a personal token, which is shown once
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name, scopes]
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                scopes: { type: array, minItems: 1, items: { type: string } }
                resource: { type: [string, "null"], description: "The id of the org, project, app or environment that the token is bound to." }
                expires_at:
                  description: At most 90 days from now. Defaults to 30 days from now.
                  type: [string, "null"]
                  format: date-time
      responses:
        "201": { $ref: "#/components/responses/TokenMutation" }
        "200": { $ref: "#/components/responses/TokenMutation" }
  /v1/auth/tokens/{token_id}:
    get:
      operationId: tokens.get
      summary: Get one of the caller's tokens
      responses:
        "200":
          description: The token without its secret
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Token" }
    delete:
      operationId: tokens.revoke
      summary: Revoke a token, with immediate effect
      responses:
        "200":
          description: Revoked
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    TokenMutation:
      description: The token, the receipt and the secret, which is shown once
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt, secret]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Token" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
              secret: { type: [string, "null"], description: Null in an idempotent replay. }
  schemas:
    Token:
      type: object
      required: [id, user_id, kind, name, scopes, resource, expires_at, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        user_id: { $ref: "#/components/schemas/Id" }
        kind: { enum: [cli, console, personal] }
        name: { type: string }
        scopes: { type: array, items: { type: string } }
        resource: { type: [string, "null"] }
        expires_at: { $ref: "#/components/schemas/Time" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { description: When the token was revoked., type: string, format: date-time }
        resource_version: { type: integer, minimum: 1 }
    Caller:
      type: object
      required: [actor_type, actor_id, operator, token, orgs]
      properties:
        actor_type: { type: string }
        actor_id: { type: string }
        email: { type: string }
        display_name: { type: string }
        operator: { type: boolean }
        token:
          type: object
          required: [id, scopes, resource, expires_at]
          properties:
            id: { $ref: "#/components/schemas/Id" }
            scopes: { type: array, items: { type: string } }
            resource: { type: [string, "null"] }
            expires_at: { $ref: "#/components/schemas/Time" }
        session:
          type: object
          description: Present only in a console session.
          required: [csrf_token, authenticated_at]
          properties:
            csrf_token: { type: string }
            authenticated_at: { $ref: "#/components/schemas/Time" }
            authenticator: { type: boolean, description: Whether the user needs an authenticator code to sign in. }
        orgs:
          type: array
          items:
            type: object
            required: [org_id, name, role]
            properties:
              org_id: { $ref: "#/components/schemas/Id" }
              name: { type: string }
              role: { type: string, description: "owner, admin, developer, readonly, guest or service_principal." }
              scopes: { type: array, items: { type: string }, description: The scopes of the token that apply to the whole org. }
              grants:
                type: array
                items:
                  type: object
                  required: [role, resource, resource_path, scopes]
                  properties:
                    role: { type: string }
                    resource: { $ref: "#/components/schemas/Id" }
                    resource_path: { type: string }
                    scopes: { type: array, items: { type: string } }
