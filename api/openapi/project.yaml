# Generated from ProjectFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/projects:
    get:
      operationId: projects.list
      summary: List the projects of an org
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
                    items: { $ref: "#/components/schemas/Project" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: projects.create
      summary: Create a project
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                description: { type: string, maxLength: 1000 }
              required: [name]
      responses:
        "200": { $ref: "#/components/responses/ProjectMutation" }
        "201": { $ref: "#/components/responses/ProjectMutation" }
  /v1/orgs/{org_id}/projects/{project_id}:
    get:
      operationId: projects.get
      summary: Get a project
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Project" }
    patch:
      operationId: projects.update
      summary: Change the name or description of a project
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                description: { type: [string, "null"], maxLength: 1000 }
      responses:
        "200": { $ref: "#/components/responses/ProjectMutation" }
    delete:
      operationId: projects.delete
      summary: Delete a project that has no apps
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    ProjectMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Project" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    Project:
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
      required: [id, resource_version, created_at, updated_at, name, description, org_id]
