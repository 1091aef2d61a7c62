paths:
  /v1/orgs/{org_id}/envs/{env_id}/secrets:
    get:
      operationId: secrets.get
      summary: Get the secret bundle of an environment, with names and sizes but no values
      responses:
        "200":
          description: The bundle; number 0 and no id before the first version
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SecretBundle" }
    put:
      operationId: secrets.import
      summary: Replace all variables
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [values]
              properties:
                values:
                  type: object
                  propertyNames: { pattern: "^[A-Za-z_][A-Za-z0-9_.-]{0,127}$" }
                  additionalProperties: { $ref: "#/components/schemas/SecretValue" }
                if_version: { type: integer, minimum: 0, description: Apply the change only if this is the current version number. }
      responses:
        "200": { $ref: "#/components/responses/SecretMutation" }
    patch:
      operationId: secrets.set
      summary: Set variables, or unset them with null
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [set]
              properties:
                set:
                  type: object
                  propertyNames: { pattern: "^[A-Za-z_][A-Za-z0-9_.-]{0,127}$" }
                  additionalProperties:
                    oneOf: [{ $ref: "#/components/schemas/SecretValue" }, { type: "null" }]
                if_version: { type: integer, minimum: 0, description: Apply the change only if this is the current version number. }
      responses:
        "200": { $ref: "#/components/responses/SecretMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/secrets/versions:
    get:
      operationId: secrets.versions
      summary: List the versions of the secret bundle
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/SecretVersion" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/orgs/{org_id}/envs/{env_id}/secrets/preview:
    post:
      operationId: secrets.preview
      summary: Preview an import without applying it
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [values]
              properties:
                values:
                  type: object
                  additionalProperties: { $ref: "#/components/schemas/SecretValue" }
      responses:
        "200":
          description: Variable names, grouped by how they would change
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SecretComparison" }
  /v1/orgs/{org_id}/envs/{env_id}/secrets/diff:
    get:
      operationId: secrets.diff
      summary: Compare two versions or two environments, by variable name only
      parameters:
        - { name: from, in: query, schema: { type: integer, minimum: 0 }, description: "The older version number; by default the one before `to`." }
        - { name: to, in: query, schema: { type: integer, minimum: 0 }, description: The newer version number; by default the current one. }
        - { name: from_env_id, in: query, schema: { type: string }, description: "The environment that `from` refers to." }
      responses:
        "200":
          description: Variable names, grouped by how they changed
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SecretComparison" }
  /v1/orgs/{org_id}/envs/{env_id}/secrets/rotate:
    post:
      operationId: secrets.rotate
      summary: Replace the value of one variable
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [key]
              properties:
                key: { type: string, pattern: "^[A-Za-z_][A-Za-z0-9_.-]{0,127}$" }
                value: { $ref: "#/components/schemas/SecretValue" }
                generate: { type: integer, minimum: 16, maximum: 1024, description: "The number of random bytes to generate. The value is their base64url encoding." }
                show_once: { type: boolean, description: Return the generated value in this response. It cannot be read later. }
                if_version: { type: integer, minimum: 0 }
      responses:
        "200": { $ref: "#/components/responses/SecretMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/secrets/rollback:
    post:
      operationId: secrets.rollback
      summary: Make the content of an earlier version current again
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [number]
              properties:
                number: { type: integer, minimum: 1 }
      responses:
        "200": { $ref: "#/components/responses/SecretMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/secrets/copy:
    post:
      operationId: secrets.copy
      summary: Copy variables from another environment; also needs deploys:write, and an admin if that one is protected
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [from_env_id, keys]
              properties:
                from_env_id: { $ref: "#/components/schemas/Id" }
                keys: { type: array, minItems: 1, maxItems: 256, items: { type: string } }
      responses:
        "200": { $ref: "#/components/responses/SecretMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/secrets/export:
    post:
      operationId: secrets.export
      summary: Read the values; needs an owner who entered a password or signed in to the CLI within the last 10 minutes
      requestBody:
        required: false
        content:
          application/json:
            schema: { type: object }
      responses:
        "200":
          description: The current values by name
          content:
            application/json:
              schema:
                type: object
                required: [values]
                properties:
                  values: { type: object, additionalProperties: { $ref: "#/components/schemas/SecretValue" } }
  /v1/orgs/{org_id}/envs/{env_id}/secrets/confirm-none:
    post:
      operationId: secrets.confirm_none
      summary: Confirm that the environment needs no secrets
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties: {}
      responses:
        "200": { $ref: "#/components/responses/SecretMutation" }
components:
  responses:
    SecretMutation:
      description: The bundle and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/SecretBundle" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
              secret: { type: [string, "null"], description: "The generated value, with show_once and in the first response only." }
  schemas:
    SecretValue:
      type: object
      required: [base64]
      properties:
        base64: { type: string, contentEncoding: base64, description: RFC 4648 section 4. }
    SecretBundle:
      type: object
      required: [id, org_id, env_id, version_id, number, cause, data_fingerprint, keys, resource_version]
      properties:
        id: { type: [string, "null"] }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        version_id: { type: [string, "null"] }
        number: { type: integer, minimum: 0, description: The version number; 0 until secrets are set or confirmed. }
        cause: { enum: [set, unset, import, confirm_none, null] }
        data_fingerprint: { type: [string, "null"] }
        keys:
          type: array
          items:
            type: object
            required: [name, size_bytes]
            properties:
              name: { type: string }
              size_bytes: { type: [integer, "null"], description: null if the master key is not available. }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 0 }
    SecretVersion:
      type: object
      required: [id, env_id, bundle_id, number, cause, data_fingerprint, keys, shredded, created_at]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        bundle_id: { $ref: "#/components/schemas/Id" }
        number: { type: integer, minimum: 1 }
        cause: { enum: [set, unset, import, confirm_none] }
        data_fingerprint: { type: string }
        keys: { type: array, items: { type: string } }
        shredded: { type: boolean }
        created_at: { $ref: "#/components/schemas/Time" }
    SecretComparison:
      type: object
      required: [added, removed, changed, same, restarts]
      properties:
        added: { type: array, items: { type: string } }
        removed: { type: array, items: { type: string } }
        changed: { type: array, items: { type: string } }
        same: { type: array, items: { type: string } }
        restarts: { type: array, items: { type: string }, description: Process types that would restart. }
