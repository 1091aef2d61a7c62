paths:
  /v1/cluster/config:
    get:
      operationId: config.get
      summary: Get the current configuration, with every key
      responses:
        "200":
          description: The configuration
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Config" }
    put:
      operationId: config.set
      summary: Replace the configuration; If-Match is required
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [document]
              properties:
                document: { $ref: "#/components/schemas/ConfigDocument" }
                set_keys:
                  type: array
                  items: { type: string }
                  description: Keys of the document that count as set even if their value does not change. A key whose value changes is always set, and an omitted key is not.
                comment: { type: [string, "null"], maxLength: 500 }
      responses:
        "200": { $ref: "#/components/responses/ConfigChanged" }
  /v1/cluster/config/validate:
    post:
      operationId: config.validate
      summary: Validate a document, and return its changes or all of its errors
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [document]
              properties:
                document: { $ref: "#/components/schemas/ConfigDocument" }
      responses:
        "200":
          description: The result of the validation
          content:
            application/json:
              schema:
                type: object
                required: [valid, violations, advice, diff]
                properties:
                  valid: { type: boolean }
                  violations:
                    type: array
                    items:
                      type: object
                      required: [code, path, message]
                      properties:
                        code: { enum: [unknown_key, invalid_type, out_of_range, not_allowed, conflict] }
                        path: { type: string }
                        message: { type: string }
                        nearest: { type: string }
                  advice: { type: array, items: { $ref: "#/components/schemas/ConfigAdvice" } }
                  diff: { type: array, items: { $ref: "#/components/schemas/ConfigChange" } }
  /v1/cluster/config/rollback:
    post:
      operationId: config.rollback
      summary: Roll back by creating a new revision with the content of an earlier one; If-Match is required
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [to_revision]
              properties:
                to_revision: { type: integer, minimum: 0, description: 0 restores the defaults. }
                comment: { type: [string, "null"], maxLength: 500 }
      responses:
        "200": { $ref: "#/components/responses/ConfigChanged" }
  /v1/cluster/config/versions:
    get:
      operationId: config.versions.list
      summary: List the revisions of the configuration
      responses:
        "200":
          description: A page of revisions
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/ConfigRevision" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/cluster/config/versions/{revision}:
    get:
      operationId: config.versions.get
      summary: Get a revision and its document; revision 0 is the defaults
      responses:
        "200":
          description: The revision
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ConfigRevision" }
  /v1/cluster/config/diff:
    get:
      operationId: config.diff
      summary: Compare two revisions key by key; revision 0 is the defaults
      parameters:
        - { name: from, in: query, required: false, schema: { type: integer, minimum: 0 } }
        - { name: to, in: query, required: false, schema: { type: integer, minimum: 0 } }
      responses:
        "200":
          description: The differences
          content:
            application/json:
              schema:
                type: object
                required: [from, to, changes]
                properties:
                  from: { type: integer }
                  to: { type: integer }
                  changes: { type: array, items: { $ref: "#/components/schemas/ConfigChange" } }
                  set_keys: { type: array, items: { type: string }, description: Keys that are set only in the revision 'to'. }
                  unset_keys: { type: array, items: { type: string }, description: Keys that are set only in the revision 'from'. }
  /v1/cluster/config/status:
    get:
      operationId: config.status
      summary: Get the revision that each server is using
      responses:
        "200":
          description: The status
          content:
            application/json:
              schema:
                type: object
                required: [revision, components]
                properties:
                  revision: { type: integer }
                  components:
                    type: array
                    items:
                      type: object
                      required: [kind, id, name, revision, lags, restart_keys]
                      properties:
                        kind: { enum: [server] }
                        id: { $ref: "#/components/schemas/Id" }
                        name: { type: string }
                        revision: { type: [integer, "null"], description: Null for servers other than the one that responded. }
                        lags: { type: boolean }
                        restart_keys: { type: array, items: { type: string } }
components:
  responses:
    ConfigChanged:
      description: The configuration after the request, which may be unchanged
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { $ref: "#/components/schemas/Config" }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    ConfigDocument:
      type: object
      description: Keys grouped by section. Numbers are integers, in the unit that the key's name ends with.
      additionalProperties:
        type: object
        additionalProperties: true
    ConfigAdvice:
      type: object
      required: [code, path, message]
      properties:
        code: { type: string }
        path: { type: string }
        message: { type: string }
    ConfigChange:
      type: object
      required: [path, old, new]
      properties:
        path: { type: string }
        old: { description: Null if the key was added. }
        new: { description: Null if the key was removed. }
    Config:
      type: object
      required: [id, created_at, updated_at, resource_version, comment, author_type, author_id, document, advice]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 0, description: The revision; 0 if the configuration was never set. }
        comment: { type: [string, "null"] }
        author_type: { type: string }
        author_id: { type: string }
        document: { $ref: "#/components/schemas/ConfigDocument" }
        set_keys: { type: array, items: { type: string }, description: The keys that an operator set. All others follow the defaults of the release. Servers of earlier releases omit it. }
        advice: { type: array, items: { $ref: "#/components/schemas/ConfigAdvice" } }
    ConfigRevision:
      type: object
      required: [revision, comment, to_revision, author_type, author_id, created_at, event_id, changed_keys]
      properties:
        revision: { type: integer, minimum: 0 }
        comment: { type: [string, "null"] }
        to_revision: { type: [integer, "null"] }
        author_type: { type: string }
        author_id: { type: string }
        created_at: { $ref: "#/components/schemas/Time" }
        event_id: { type: integer }
        changed_keys: { type: array, items: { type: string } }
        set_keys: { type: array, items: { type: string }, description: The keys that an operator had set. Absent in lists. }
        document: { $ref: "#/components/schemas/ConfigDocument" }
