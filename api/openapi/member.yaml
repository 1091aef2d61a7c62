paths:
  /v1/orgs/{org_id}/members:
    get:
      operationId: members.list
      summary: List the members of an org
      responses:
        "200":
          description: A page of members
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Member" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: members.add
      summary: Add a member by email address; the membership takes effect once a user has that address
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [email, role]
              properties:
                email: { type: string, maxLength: 254 }
                role: { $ref: "#/components/schemas/Role" }
      responses:
        "201": { $ref: "#/components/responses/MemberMutation" }
        "200": { $ref: "#/components/responses/MemberMutation" }
  /v1/orgs/{org_id}/members/{member_id}:
    get:
      operationId: members.get
      summary: Get a member
      responses:
        "200":
          description: The member
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Member" }
    patch:
      operationId: members.update
      summary: Change a member's role; If-Match is required
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                role: { $ref: "#/components/schemas/Role" }
      responses:
        "200": { $ref: "#/components/responses/MemberMutation" }
    delete:
      operationId: members.remove
      summary: Remove a member; at least one owner must remain
      responses:
        "200":
          description: Removed
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    MemberMutation:
      description: The member and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Member" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Role:
      enum: [owner, admin, developer, readonly]
    Member:
      type: object
      required: [id, org_id, user_id, email, role, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        user_id: { type: [string, "null"], description: Null if no user had this email address when the member was added. }
        email: { type: string }
        role: { $ref: "#/components/schemas/Role" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
