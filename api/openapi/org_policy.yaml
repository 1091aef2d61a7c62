# Generated from OrgPolicyFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/policy:
    get:
      operationId: org_policy.get
      summary: Get the policy of an org
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OrgPolicyResource" }
    put:
      operationId: org_policy.set
      summary: Replace the policy of an org
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                require_sso: { type: boolean, description: Users other than operators must be linked to an identity provider. }
                require_second_factor: { type: boolean, description: Users must sign in with a second factor. }
                max_token_days: { type: integer, minimum: 0, maximum: 365, description: Older tokens and sign-ins of users are refused. 0 means no limit. }
                allowed_registries:
                  type: array
                  maxItems: 50
                  items: { type: string, minLength: 1, maxLength: 255 }
                  description: "Each is HOST[:PORT][/PATH] or built-in. An empty list allows all."
                require_deploy_approval: { type: boolean, description: A deploy to a protected environment needs the approval of a second person. }
              required: [require_sso, require_second_factor, max_token_days, allowed_registries, require_deploy_approval]
      responses:
        "200": { $ref: "#/components/responses/OrgPolicyResourceMutation" }
  /v1/orgs/{org_id}/policy/preview:
    post:
      operationId: org_policy.preview
      summary: "List what a policy would refuse, without changing anything"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                require_sso: { type: boolean, description: Users other than operators must be linked to an identity provider. }
                require_second_factor: { type: boolean, description: Users must sign in with a second factor. }
                max_token_days: { type: integer, minimum: 0, maximum: 365, description: Older tokens and sign-ins of users are refused. 0 means no limit. }
                allowed_registries:
                  type: array
                  maxItems: 50
                  items: { type: string, minLength: 1, maxLength: 255 }
                  description: "Each is HOST[:PORT][/PATH] or built-in. An empty list allows all."
                require_deploy_approval: { type: boolean, description: A deploy to a protected environment needs the approval of a second person. }
              required: [require_sso, require_second_factor, max_token_days, allowed_registries, require_deploy_approval]
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OrgPolicyPreview" }
components:
  responses:
    OrgPolicyResourceMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/OrgPolicyResource" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    OrgPolicy:
      type: object
      properties:
        require_sso: { type: boolean, description: Users other than operators must be linked to an identity provider. }
        require_second_factor: { type: boolean, description: Users must sign in with a second factor. }
        max_token_days: { type: integer, minimum: 0, maximum: 365, description: Older tokens and sign-ins of users are refused. 0 means no limit. }
        allowed_registries:
          type: array
          maxItems: 50
          items: { type: string, minLength: 1, maxLength: 255 }
          description: "Each is HOST[:PORT][/PATH] or built-in. An empty list allows all."
        require_deploy_approval: { type: boolean, description: A deploy to a protected environment needs the approval of a second person. }
      required: [require_sso, require_second_factor, max_token_days, allowed_registries, require_deploy_approval]
    OrgPolicyResource:
      type: object
      properties:
        rules: { $ref: "#/components/schemas/OrgPolicy" }
        resource_version: { type: integer, description: "0 until the first change." }
      required: [rules, resource_version]
    OrgPolicyViolation:
      type: object
      properties:
        subject: { type: string, description: "A user, token or environment." }
        detail: { type: string }
      required: [subject, detail]
    OrgPolicyPreview:
      type: object
      properties:
        violations:
          type: array
          items: { $ref: "#/components/schemas/OrgPolicyViolation" }
      required: [violations]
