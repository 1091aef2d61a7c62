paths:
  /v1/orgs:
    get:
      operationId: orgs.list
      summary: List the caller's orgs
      responses:
        "200":
          description: A page of orgs
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Org" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: orgs.create
      summary: Create an org, with the caller as its first owner
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
      responses:
        "201": { $ref: "#/components/responses/OrgMutation" }
        "200": { $ref: "#/components/responses/OrgMutation" }
  /v1/orgs/{org_id}:
    get:
      operationId: orgs.get
      summary: Get an org
      responses:
        "200":
          description: The org
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Org" }
    patch:
      operationId: orgs.update
      summary: Change an org's name, billing email address or developer permissions
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                billing_email: { type: [string, "null"], maxLength: 254 }
                developers_may_exec: { type: boolean, description: Allows developers to use exec and site logins. }
      responses:
        "200": { $ref: "#/components/responses/OrgMutation" }
    delete:
      operationId: orgs.delete
      summary: Delete an org that has no projects
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    OrgMutation:
      description: The org and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Org" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Org:
      type: object
      required: [id, name, billing_email, developers_may_exec, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        name: { type: string }
        billing_email: { type: string, description: Empty if not set. }
        developers_may_exec: { type: boolean }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
