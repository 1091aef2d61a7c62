# Generated from PreviewFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/apps/{app_id}/previews:
    get:
      operationId: previews.list
      summary: List the previews of an app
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
                    items: { $ref: "#/components/schemas/Preview" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: previews.up
      summary: "Create or update a preview, and renew its lifetime"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, pattern: "^[a-z][a-z0-9-]{0,31}$" }
                manifest: { type: string, description: "The text of the branch's vt.toml." }
                image_ref: { type: string, minLength: 1, maxLength: 512, description: The default is image.ref in the manifest. }
                sequence: { type: integer, minimum: 0, maximum: 4503599627370496, description: A request with a lower number than an earlier one changes nothing. }
                commit: { type: string, pattern: "^[0-9a-f]{7,64}$" }
              required: [name, manifest]
      responses:
        "200": { $ref: "#/components/responses/PreviewMutation" }
        "201": { $ref: "#/components/responses/PreviewMutation" }
  /v1/orgs/{org_id}/previews/{preview_id}:
    get:
      operationId: previews.get
      summary: "Get a preview, also after its deletion"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Preview" }
    delete:
      operationId: previews.delete
      summary: Delete a preview before it expires
      responses:
        "200": { $ref: "#/components/responses/PreviewMutation" }
components:
  responses:
    PreviewMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Preview" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    Preview:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        name: { type: string }
        status: { enum: [preparing, deploying, deployed, failed, deleting, deleted], description: The outcome of its last update. Its environment reports the current health. }
        detail: { type: string, description: "What it waits for, or why it has failed or is deleted." }
        url: { type: string }
        release_id: { $ref: "#/components/schemas/Id" }
        sequence: { type: integer }
        commit: { type: string }
        expires_at: { $ref: "#/components/schemas/Time" }
        database_id: { $ref: "#/components/schemas/Id", description: "Its fork of the app's database." }
      required: [id, resource_version, created_at, updated_at, name, status, url, release_id, sequence, expires_at, org_id, project_id, app_id, env_id]
