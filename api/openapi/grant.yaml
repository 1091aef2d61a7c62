# Generated from GrantFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/grants:
    get:
      operationId: grants.list
      summary: List the grants of an org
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
                    items: { $ref: "#/components/schemas/Grant" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: grants.create
      summary: "Give a user a role on the org, a project, an app, an environment or a site"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                email: { type: string, minLength: 3, maxLength: 254 }
                role: { type: string, minLength: 1, maxLength: 64, description: "admin, developer, readonly or the name of a custom role." }
                resource: { type: string, minLength: 1, maxLength: 64, description: "The id of the org, or of a project, app, environment or site." }
              required: [email, role, resource]
      responses:
        "200": { $ref: "#/components/responses/GrantMutation" }
        "201": { $ref: "#/components/responses/GrantMutation" }
  /v1/orgs/{org_id}/grants/{grant_id}:
    get:
      operationId: grants.get
      summary: Get a grant
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Grant" }
    delete:
      operationId: grants.delete
      summary: Revoke a grant
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    GrantMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Grant" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    Grant:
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
        user_id: { $ref: "#/components/schemas/Id" }
        email: { type: string }
        role: { type: string }
        resource: { $ref: "#/components/schemas/Id" }
        resource_path: { type: string, description: "org, project/P, app/P/A, env/P/A/E or site/S; the id if the resource was deleted." }
        source: { type: string, description: "manual, or the id of the identity provider that maintains the grant." }
      required: [id, resource_version, created_at, updated_at, user_id, email, role, resource, resource_path, source]
