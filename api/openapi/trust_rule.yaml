# Generated from TrustRuleFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/trust-rules:
    get:
      operationId: trust_rules.list
      summary: List the rules by which CI jobs sign in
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
                    items: { $ref: "#/components/schemas/TrustRule" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: trust_rules.create
      summary: Let CI jobs sign in as a service principal
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                principal_id: { $ref: "#/components/schemas/Id" }
                match: { $ref: "#/components/schemas/TrustMatch" }
              required: [principal_id, match]
      responses:
        "200": { $ref: "#/components/responses/TrustRuleMutation" }
        "201": { $ref: "#/components/responses/TrustRuleMutation" }
  /v1/orgs/{org_id}/trust-rules/{trust_rule_id}:
    get:
      operationId: trust_rules.get
      summary: Get a trust rule
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/TrustRule" }
    delete:
      operationId: trust_rules.delete
      summary: Delete a trust rule
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    TrustRuleMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/TrustRule" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    TrustMatch:
      type: object
      properties:
        provider: { enum: [github, gitlab] }
        issuer: { type: string, maxLength: 255, description: One of ci.issuers in the cluster configuration. }
        claims:
          type: object
          maxProperties: 16
          additionalProperties: { type: string, minLength: 1, maxLength: 255 }
          description: "Each must equal the token's claim of that name."
      required: [provider, issuer, claims]
    TrustRule:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        principal_id: { $ref: "#/components/schemas/Id" }
        match: { $ref: "#/components/schemas/TrustMatch" }
      required: [id, resource_version, created_at, updated_at, principal_id, match, org_id]
