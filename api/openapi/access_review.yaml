# Generated from ReviewFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/access-report:
    get:
      operationId: access_reviews.report
      summary: "List all members, grants and service principals with their last use"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AccessReport" }
  /v1/orgs/{org_id}/access-reviews:
    get:
      operationId: access_reviews.list
      summary: List the sign-offs of access reports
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
                    items: { $ref: "#/components/schemas/AccessReview" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: access_reviews.create
      summary: Sign off the current access report
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                digest: { type: string, pattern: "^[0-9a-f]{64}$", description: The digest of the report that was reviewed. }
                note: { type: string, maxLength: 1000 }
              required: [digest]
      responses:
        "200": { $ref: "#/components/responses/AccessReviewMutation" }
        "201": { $ref: "#/components/responses/AccessReviewMutation" }
components:
  responses:
    AccessReviewMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/AccessReview" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    AccessReportEntry:
      type: object
      properties:
        kind: { enum: [member, grant, service_principal] }
        id: { $ref: "#/components/schemas/Id" }
        holder: { type: string, description: "An email address, or the name of a service principal." }
        status: { enum: [active, disabled, no_account] }
        role: { type: string, description: Absent for a service principal. }
        scopes:
          type: array
          items: { type: string }
        resource: { $ref: "#/components/schemas/Id" }
        resource_path: { type: string }
        source: { type: string, description: "manual, or the id of an identity provider." }
        created_at: { $ref: "#/components/schemas/Time" }
        last_used_at: { $ref: "#/components/schemas/Time", description: Up to an hour early. Absent if no use was recorded in the last 400 days. }
      required: [kind, id, holder, status, scopes, resource, resource_path, source, created_at]
    AccessReport:
      type: object
      properties:
        digest: { type: string, description: Identifies the access that the entries describe. }
        entries:
          type: array
          items: { $ref: "#/components/schemas/AccessReportEntry" }
        last_review:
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
            reviewer: { type: string, description: An email address. }
            digest: { type: string }
            entry_count: { type: integer }
            note: { type: string }
          required: [id, resource_version, created_at, updated_at, reviewer, digest, entry_count, note]
          description: "The latest sign-off. If its digest differs, access has changed since."
      required: [digest, entries]
    AccessReview:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        reviewer: { type: string, description: An email address. }
        digest: { type: string }
        entry_count: { type: integer }
        note: { type: string }
      required: [id, resource_version, created_at, updated_at, reviewer, digest, entry_count, note, org_id]
