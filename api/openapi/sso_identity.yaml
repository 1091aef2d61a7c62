# Generated from SsoIdentityFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/sso-identities:
    get:
      operationId: sso_identities.list
      summary: List the users that are linked to identity providers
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
                    items: { $ref: "#/components/schemas/SsoIdentity" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/sso-identities/{sso_identity_id}:
    get:
      operationId: sso_identities.get
      summary: Get an identity
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SsoIdentity" }
    delete:
      operationId: sso_identities.delete
      summary: Unlink a user from their identity provider
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses: {  }
  schemas:
    SsoIdentity:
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
        provider_id: { type: string }
        provider: { type: string }
        subject: { type: string }
        user_id: { type: string }
        email: { type: string, description: "The user's address when the identity was linked." }
        status: { enum: [active, refused, unconfirmed] }
        reason: { type: string, description: Why the identity is not active. }
        suspended_at: { $ref: "#/components/schemas/Time" }
        second_factor: { type: boolean, description: Whether the last sign-in used a second factor. }
      required: [id, resource_version, created_at, updated_at, provider_id, provider, subject, user_id, email, status, second_factor]
