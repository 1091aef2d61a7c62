# Generated from EnvFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/apps/{app_id}/envs:
    get:
      operationId: envs.list
      summary: List the environments of an app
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
                    items: { $ref: "#/components/schemas/Env" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: envs.create
      summary: Create an environment
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, pattern: "^[a-z][a-z0-9-]{0,31}$" }
                protected: { type: boolean }
              required: [name]
      responses:
        "200": { $ref: "#/components/responses/EnvMutation" }
        "201": { $ref: "#/components/responses/EnvMutation" }
  /v1/orgs/{org_id}/envs:
    get:
      operationId: envs.list_in_org
      summary: List the environments of all apps of an org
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
                    items: { $ref: "#/components/schemas/Env" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/envs/{env_id}:
    get:
      operationId: envs.get
      summary: Get an environment
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Env" }
    patch:
      operationId: envs.update
      summary: "Change the name, protection or log settings of an environment"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, pattern: "^[a-z][a-z0-9-]{0,31}$" }
                protected: { type: boolean }
                log_days: { type: integer, minimum: 1, maximum: 30, description: How many days nodes retain log lines. }
                log_redaction: { type: boolean, description: Whether nodes remove secret values from log lines before storing them. }
      responses:
        "200": { $ref: "#/components/responses/EnvMutation" }
    delete:
      operationId: envs.delete
      summary: Delete an environment that has no routes or volumes
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    EnvMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Env" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    Env:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        name: { type: string }
        protected: { type: boolean }
        log_days: { type: integer, minimum: 1, maximum: 30 }
        log_redaction: { type: boolean }
      required: [id, resource_version, created_at, updated_at, name, protected, org_id, project_id, app_id]
