paths:
  /v1/orgs/{org_id}/quotas:
    get:
      operationId: quotas.get
      summary: Get an org's quota
      responses:
        "200":
          description: The quota; its version is 0 if none was ever set
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Quota" }
    put:
      operationId: quotas.set
      summary: Replace an org's quota; If-Match is required
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                tier: { type: [string, "null"], enum: [unlimited, small, standard, null] }
                limits:
                  description: The org's own limits, which override those of its tier.
                  type: [object, "null"]
                  additionalProperties: { type: integer, minimum: 0 }
                note: { type: [string, "null"], maxLength: 500 }
      responses:
        "200":
          description: The quota and the receipt
          content:
            application/json:
              schema:
                type: object
                required: [resource, receipt]
                properties:
                  resource:
                    oneOf: [{ $ref: "#/components/schemas/Quota" }, { type: "null" }]
                  receipt: { $ref: "#/components/schemas/Receipt" }
  /v1/orgs/{org_id}/usage:
    get:
      operationId: usage.get
      summary: Get an org's usage and limits
      responses:
        "200":
          description: The usage and limit of every dimension
          content:
            application/json:
              schema:
                type: object
                required: [org_id, items]
                properties:
                  org_id: { $ref: "#/components/schemas/Id" }
                  items:
                    type: array
                    items:
                      type: object
                      required: [dimension, used, limit]
                      properties:
                        dimension: { type: string }
                        used: { type: integer }
                        limit: { type: [integer, "null"], description: Null if unlimited. }
components:
  schemas:
    Quota:
      type: object
      required: [org_id, tier, limits, effective, note, resource_version]
      properties:
        org_id: { $ref: "#/components/schemas/Id" }
        tier: { enum: [unlimited, small, standard] }
        limits: { type: object, description: The org's own limits., additionalProperties: { type: integer } }
        effective: { type: object, description: The tier's limits combined with the org's own., additionalProperties: { type: integer } }
        note: { type: [string, "null"] }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 0 }
