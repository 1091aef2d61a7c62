paths:
  /v1/users:
    get:
      operationId: users.list
      summary: List the users of the cluster
      responses:
        "200":
          description: A page of users
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/User" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: users.create
      summary: Create a user and an invitation, which is shown once
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [email]
              properties:
                email: { type: string, maxLength: 254 }
                display_name: { type: [string, "null"], maxLength: 200 }
                operator: { type: [boolean, "null"] }
      responses:
        "201": { $ref: "#/components/responses/UserInvitation" }
        "200": { $ref: "#/components/responses/UserInvitation" }
  /v1/users/{user_id}/invite:
    post:
      operationId: users.invite
      summary: Issue a new invitation, invalidating the previous one
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                forget_authenticator:
                  { type: [boolean, "null"], description: Remove the user's authenticator when the invitation is accepted. }
      responses:
        "200": { $ref: "#/components/responses/UserInvitation" }
  /v1/users/{user_id}/disable:
    post:
      operationId: users.disable
      summary: Disable a user, immediately suspending their tokens and sessions
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 200 }
      responses:
        "200": { $ref: "#/components/responses/UserMutation" }
  /v1/users/{user_id}/enable:
    post:
      operationId: users.enable
      summary: Enable a user
      responses:
        "200": { $ref: "#/components/responses/UserMutation" }
  /v1/users/{user_id}/operator:
    post:
      operationId: users.operator
      summary: Grant or revoke the operator flag; at least one operator must remain
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [operator]
              properties:
                operator: { type: boolean }
      responses:
        "200": { $ref: "#/components/responses/UserMutation" }
  /v1/users/{user_id}:
    get:
      operationId: users.get
      summary: Get a user
      responses:
        "200":
          description: The user
          content:
            application/json:
              schema: { $ref: "#/components/schemas/User" }
    patch:
      operationId: users.update
      summary: Change a user's email address or display name
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                email: { type: string, maxLength: 254 }
                display_name: { type: [string, "null"], maxLength: 200 }
      responses:
        "200": { $ref: "#/components/responses/UserMutation" }
components:
  responses:
    UserMutation:
      description: The user and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/User" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
    UserInvitation:
      description: The user, the receipt and the invitation, which is shown once
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt, secret]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/User" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
              secret: { type: [string, "null"], description: "The invitation (vt_inv_…), valid for 7 days. Null in an idempotent replay." }
  schemas:
    User:
      type: object
      required: [id, email, display_name, operator, disabled, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        email: { type: string }
        display_name: { type: string }
        operator: { type: boolean }
        disabled: { type: boolean }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
