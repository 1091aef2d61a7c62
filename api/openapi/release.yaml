paths:
  /v1/orgs/{org_id}/apps/{app_id}/releases:
    get:
      operationId: releases.list
      summary: List the releases of an app, without their manifests
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/ReleaseSummary" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: releases.create
      summary: Create a release from an image and a manifest
      description: Resolves the image and validates the manifest. If the app has a release with the same image digest and manifest hash, that release is returned unchanged.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [manifest]
              properties:
                image_ref: { type: string, minLength: 1, maxLength: 512, description: Overrides image.ref in the manifest. }
                manifest: { type: string, description: The text of vt.toml. }
      responses:
        "201": { $ref: "#/components/responses/ReleaseMutation" }
        "200": { $ref: "#/components/responses/ReleaseMutation" }
  /v1/orgs/{org_id}/releases/{release_id}:
    get:
      operationId: releases.get
      summary: Get a release
      responses:
        "200":
          description: The release
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Release" }
  /v1/orgs/{org_id}/releases/{release_id}/diff:
    get:
      operationId: releases.diff
      summary: Compare two releases
      parameters:
        - name: to
          in: query
          required: true
          schema: { $ref: "#/components/schemas/Id" }
      responses:
        "200":
          description: The differences
          content:
            application/json:
              schema:
                type: object
                required: [from, to, changes]
                properties:
                  from: { $ref: "#/components/schemas/Id" }
                  to: { $ref: "#/components/schemas/Id" }
                  changes:
                    type: array
                    items:
                      type: object
                      required: [op, path, from, to]
                      properties:
                        op: { enum: [create, update, delete] }
                        path: { type: string, description: 'JSON pointer into image_digest, image_config or manifest.' }
                        from: { description: 'Any JSON value, null if there is none.' }
                        to: { description: 'Any JSON value, null if there is none.' }
components:
  responses:
    ReleaseMutation:
      description: The release and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Release" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    ResolvedDigest:
      type: object
      required: [os, arch, digest]
      properties:
        os: { type: string }
        arch: { type: string }
        digest: { type: string, pattern: "^sha256:[0-9a-f]{64}$" }
    ReleaseSummary:
      type: object
      required: [id, org_id, project_id, app_id, number, image_ref, image_digest, resolved_digests, manifest_schema_version,
        manifest_hash, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        number: { type: integer, minimum: 1 }
        image_ref: { type: string }
        image_digest: { type: string, pattern: "^sha256:[0-9a-f]{64}$" }
        resolved_digests: { type: array, items: { $ref: "#/components/schemas/ResolvedDigest" } }
        manifest_schema_version: { enum: [v1] }
        manifest_hash: { type: string, pattern: "^sha256:[0-9a-f]{64}$" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
    Release:
      type: object
      required: [id, org_id, project_id, app_id, number, image_ref, image_digest, resolved_digests, manifest_schema_version,
        manifest_hash, created_at, updated_at, resource_version, image_config, manifest]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        number: { type: integer, minimum: 1 }
        image_ref: { type: string }
        image_digest: { type: string, pattern: "^sha256:[0-9a-f]{64}$" }
        resolved_digests: { type: array, items: { $ref: "#/components/schemas/ResolvedDigest" } }
        manifest_schema_version: { enum: [v1] }
        manifest_hash: { type: string, pattern: "^sha256:[0-9a-f]{64}$" }
        image_config: { type: object, additionalProperties: true, description: The runtime configuration of the image. }
        process_images:
          type: object
          description: The images of the processes that have their own, by process type. Absent if none has.
          additionalProperties:
            type: object
            required: [image_ref, image_digest, resolved_digests, image_config]
            properties:
              image_ref: { type: string }
              image_digest: { type: string, pattern: "^sha256:[0-9a-f]{64}$" }
              resolved_digests: { type: array, items: { $ref: "#/components/schemas/ResolvedDigest" } }
              image_config: { type: object, additionalProperties: true }
        manifest: { type: object, additionalProperties: true, description: The manifest as normalized JSON. }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
