# Generated from RoleFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/roles:
    get:
      operationId: roles.list
      summary: List the custom roles of an org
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
                    items: { $ref: "#/components/schemas/CustomRole" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: roles.create
      summary: Create a custom role
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                description: { type: string, maxLength: 1000 }
                scopes:
                  type: array
                  minItems: 1
                  maxItems: 64
                  items: { type: string }
                  description: "The read scopes of orgs, projects, apps, envs and sites are always added."
              required: [name, scopes]
      responses:
        "200": { $ref: "#/components/responses/CustomRoleMutation" }
        "201": { $ref: "#/components/responses/CustomRoleMutation" }
  /v1/orgs/{org_id}/roles/{role_id}:
    get:
      operationId: roles.get
      summary: Get a custom role
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CustomRole" }
    patch:
      operationId: roles.update
      summary: Change the scopes or the description of a custom role
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                description: { type: [string, "null"], maxLength: 1000 }
                scopes:
                  type: array
                  minItems: 1
                  maxItems: 64
                  items: { type: string }
      responses:
        "200": { $ref: "#/components/responses/CustomRoleMutation" }
    delete:
      operationId: roles.delete
      summary: Delete a custom role that is not granted
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    CustomRoleMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/CustomRole" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    CustomRole:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        name: { type: string }
        description: { type: string }
        scopes:
          type: array
          items: { type: string }
      required: [id, resource_version, created_at, updated_at, name, description, scopes, org_id]
