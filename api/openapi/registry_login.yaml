paths:
  /v1/orgs/{org_id}/registry-logins:
    get:
      operationId: registry_logins.list
      summary: List the org's logins at external image registries
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/RegistryLogin" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: registry_logins.set
      summary: Verify a login at its registry and store it, replacing the org's login for that host
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [host]
              properties:
                host: { type: string, description: "HOST or HOST:PORT" }
                username: { type: string, maxLength: 256, description: "Required unless only ca_pem is given." }
                password: { type: string, maxLength: 16384, writeOnly: true }
                ca_pem:
                  type: string
                  maxLength: 65536
                  description: Certificates of the registry's CA. Absent retains the stored ones; empty removes them.
      responses:
        "201": { $ref: "#/components/responses/RegistryLoginMutation" }
        "200": { $ref: "#/components/responses/RegistryLoginMutation" }
  /v1/orgs/{org_id}/registry-logins/{registry_login_id}:
    delete:
      operationId: registry_logins.delete
      summary: Delete a login; running instances are not affected
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    RegistryLoginMutation:
      description: The login and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/RegistryLogin" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    RegistryLogin:
      type: object
      required: [id, org_id, created_at, updated_at, resource_version, host, username, ca_subjects]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
        host: { type: string }
        username: { type: [string, "null"] }
        ca_subjects: { type: array, items: { type: string }, description: "Subjects of the CAs trusted for this registry." }
