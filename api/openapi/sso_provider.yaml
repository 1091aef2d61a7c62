# Generated from SsoProviderFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/sso-providers:
    get:
      operationId: sso_providers.list
      summary: List the identity providers
      responses:
        "200":
          description: One page of results
          content:
            application/json:
              schema:
                type: object
                properties:
                  items:
                    type: array
                    items: { $ref: "#/components/schemas/SsoProvider" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: sso_providers.create
      summary: Register an OpenID Connect provider
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                issuer: { type: string, maxLength: 500 }
                client_secret: { type: string, minLength: 1, maxLength: 1000 }
                settings: { $ref: "#/components/schemas/SsoProviderSettings" }
              required: [name, issuer, client_secret, settings]
      responses:
        "200": { $ref: "#/components/responses/SsoProviderMutation" }
        "201": { $ref: "#/components/responses/SsoProviderMutation" }
  /v1/sso-providers/{sso_provider_id}:
    get:
      operationId: sso_providers.get
      summary: Get an identity provider
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SsoProvider" }
    patch:
      operationId: sso_providers.update
      summary: Change an identity provider
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                client_secret: { type: string, minLength: 1, maxLength: 1000 }
                settings: { $ref: "#/components/schemas/SsoProviderSettings", description: Replaces all settings. }
      responses:
        "200": { $ref: "#/components/responses/SsoProviderMutation" }
    delete:
      operationId: sso_providers.delete
      summary: Delete an identity provider that has no linked users
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    SsoProviderMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/SsoProvider" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    SsoProviderSettings:
      type: object
      properties:
        client_id: { type: string, minLength: 1, maxLength: 255 }
        console_url: { type: string, maxLength: 255, description: "The URL at which users open the console, without a path." }
        scopes:
          type: array
          maxItems: 20
          items: { type: string, maxLength: 200, pattern: "^\\S+$" }
          description: "Default: openid, email, profile and offline_access."
        groups_claim: { type: string, maxLength: 200, description: "The claim with the user's groups. Default: groups." }
        trust_email: { type: boolean, description: Accept email addresses without the claim email_verified. }
        trust_second_factor: { type: boolean, description: "Count every sign-in as having a second factor, whatever the claim amr holds." }
        recheck_seconds: { type: integer, minimum: 10, maximum: 300, description: "How often each user is checked at the provider. Default: 300." }
        ca_pem: { type: string, description: "A private CA of the provider, as PEM." }
      required: [client_id, console_url]
    SsoProvider:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        name: { type: string }
        issuer: { type: string }
        settings: { $ref: "#/components/schemas/SsoProviderSettings" }
        redirect_uri: { type: string, description: The redirect URI to register at the provider. }
      required: [id, resource_version, created_at, updated_at, name, issuer, settings, redirect_uri]
