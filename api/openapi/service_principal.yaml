paths:
  /v1/auth/token:
    post:
      operationId: auth.token
      summary: Get an access token for a service principal with its secret or the ID token of a CI job
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [grant_type, client_id]
              properties:
                grant_type: { enum: [client_credentials, "urn:ietf:params:oauth:grant-type:token-exchange"] }
                client_id: { type: string }
                client_secret: { type: string, description: Required for client_credentials. }
                subject_token: { type: string, description: Required for a token exchange. An ID token whose audience is the client id. }
                subject_token_type: { enum: ["urn:ietf:params:oauth:token-type:id_token", "urn:ietf:params:oauth:token-type:jwt"] }
                scopes: { type: [array, "null"], items: { type: string }, description: Defaults to all of the principal's scopes. }
      responses:
        "200":
          description: The access token, valid for 15 minutes
          content:
            application/json:
              schema:
                type: object
                required: [access_token, token_type, expires_in, expires_at, scopes]
                properties:
                  access_token: { type: string }
                  token_type: { const: Bearer }
                  issued_token_type: { const: "urn:ietf:params:oauth:token-type:access_token" }
                  expires_in: { type: integer }
                  expires_at: { $ref: "#/components/schemas/Time" }
                  scopes: { type: array, items: { type: string } }
  /v1/orgs/{org_id}/service-principals:
    get:
      operationId: service_principals.list
      summary: List the service principals of an org
      responses:
        "200":
          description: A page of service principals
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/ServicePrincipal" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: service_principals.create
      summary: Create a service principal and its secret, which is shown once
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
                resource: { type: [string, "null"], description: "The id of the org, project, app or environment that the principal is bound to." }
                without_secret: { type: boolean, description: "Creates no client secret, for a principal that only trust rules give access to." }
      responses:
        "201": { $ref: "#/components/responses/ServicePrincipalSecret" }
        "200": { $ref: "#/components/responses/ServicePrincipalSecret" }
  /v1/orgs/{org_id}/service-principals/{principal_id}:
    get:
      operationId: service_principals.get
      summary: Get a service principal
      responses:
        "200":
          description: The principal without its secret
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ServicePrincipal" }
    patch:
      operationId: service_principals.update
      summary: Change a service principal's scopes or resource; existing tokens are restricted immediately
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                scopes: { type: array, minItems: 1, items: { type: string } }
                resource: { type: [string, "null"] }
      responses:
        "200":
          description: The principal and the receipt
          content:
            application/json:
              schema:
                type: object
                required: [resource, receipt]
                properties:
                  resource:
                    oneOf: [{ $ref: "#/components/schemas/ServicePrincipal" }, { type: "null" }]
                  receipt: { $ref: "#/components/schemas/Receipt" }
    delete:
      operationId: service_principals.delete
      summary: Delete a service principal, immediately revoking its tokens
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orgs/{org_id}/service-principals/{principal_id}/rotate:
    post:
      operationId: service_principals.rotate
      summary: Rotate the secret; the new one is shown once, and the previous one stays valid for the overlap period
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                overlap_seconds: { type: [integer, "null"], minimum: 0, maximum: 86400, default: 0 }
      responses:
        "200": { $ref: "#/components/responses/ServicePrincipalSecret" }
components:
  responses:
    ServicePrincipalSecret:
      description: The principal, the receipt and the secret, which is shown once
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt, secret]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/ServicePrincipal" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
              secret: { type: [string, "null"], description: Null in an idempotent replay and for without_secret. }
  schemas:
    ServicePrincipal:
      type: object
      required: [id, org_id, name, client_id, scopes, resource, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        name: { type: string }
        client_id: { type: string }
        scopes: { type: array, items: { type: string } }
        resource: { type: [string, "null"] }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
