# Generated from AppFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/apps:
    get:
      operationId: apps.list
      summary: List the apps of an org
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
                    items: { $ref: "#/components/schemas/App" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: apps.create
      summary: Create an app
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                project_id: { $ref: "#/components/schemas/Id" }
                name: { type: string, minLength: 1, maxLength: 64 }
                description: { type: string, maxLength: 1000 }
              required: [project_id, name]
      responses:
        "200": { $ref: "#/components/responses/AppMutation" }
        "201": { $ref: "#/components/responses/AppMutation" }
  /v1/orgs/{org_id}/apps/{app_id}:
    get:
      operationId: apps.get
      summary: Get an app
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/App" }
    patch:
      operationId: apps.update
      summary: Change the name or description of an app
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
        "200": { $ref: "#/components/responses/AppMutation" }
    delete:
      operationId: apps.delete
      summary: Delete an app that has no environments
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    AppMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/App" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    App:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        name: { type: string }
        description: { type: string }
      required: [id, resource_version, created_at, updated_at, name, description, org_id, project_id]
