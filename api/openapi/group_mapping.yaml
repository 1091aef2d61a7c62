# Generated from GroupMappingFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/group-mappings:
    get:
      operationId: group_mappings.list
      summary: List the group mappings of an org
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
                    items: { $ref: "#/components/schemas/GroupMapping" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: group_mappings.create
      summary: Give a role to a group of an identity provider
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                provider: { type: string, minLength: 1, maxLength: 64 }
                group: { type: string, minLength: 1, maxLength: 255, description: As it appears in the groups claim. }
                role: { type: string, minLength: 1, maxLength: 64 }
                resource: { type: string, maxLength: 64, description: "The id of the org, or of a project, app, environment or site." }
              required: [provider, group, role, resource]
      responses:
        "200": { $ref: "#/components/responses/GroupMappingMutation" }
        "201": { $ref: "#/components/responses/GroupMappingMutation" }
  /v1/orgs/{org_id}/group-mappings/{group_mapping_id}:
    get:
      operationId: group_mappings.get
      summary: Get a group mapping
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/GroupMapping" }
    delete:
      operationId: group_mappings.delete
      summary: Delete a group mapping
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    GroupMappingMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/GroupMapping" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    GroupMapping:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        provider_id: { type: string }
        provider: { type: string }
        group: { type: string }
        role: { type: string }
        resource: { type: string, description: "The id of the org, or of a project, app, environment or site." }
      required: [id, resource_version, created_at, updated_at, provider_id, provider, group, role, resource, org_id]
