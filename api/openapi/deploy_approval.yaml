# Generated from ApprovalFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/envs/{env_id}/deploy-approvals:
    get:
      operationId: deploy_approvals.list
      summary: List the deploy approvals of an environment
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
                    items: { $ref: "#/components/schemas/DeployApproval" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: deploy_approvals.create
      summary: Request the approval of a deploy
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                release_id: { $ref: "#/components/schemas/Id" }
                process_types:
                  type: array
                  maxItems: 100
                  items: { type: string, pattern: "^[a-z][a-z0-9-]{0,31}$" }
                plan_hash: { type: string, maxLength: 100, description: The hash of the plan to approve. }
                allow_destructive: { type: boolean }
              required: [release_id, plan_hash]
      responses:
        "200": { $ref: "#/components/responses/DeployApprovalMutation" }
        "201": { $ref: "#/components/responses/DeployApprovalMutation" }
  /v1/orgs/{org_id}/deploy-approvals/{deploy_approval_id}:
    get:
      operationId: deploy_approvals.get
      summary: Get a deploy approval
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DeployApproval" }
  /v1/orgs/{org_id}/deploy-approvals/{deploy_approval_id}/approve:
    post:
      operationId: deploy_approvals.approve
      summary: "Approve another person's deploy, and start it"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: string, maxLength: 500, description: Required for an override. }
      responses:
        "200": { $ref: "#/components/responses/DeployApprovalMutation" }
        "202": { $ref: "#/components/responses/DeployApprovalMutation" }
  /v1/orgs/{org_id}/deploy-approvals/{deploy_approval_id}/override:
    post:
      operationId: deploy_approvals.override
      summary: "Start a deploy without approval, in an emergency"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: string, maxLength: 500, description: Required for an override. }
      responses:
        "200": { $ref: "#/components/responses/DeployApprovalMutation" }
        "202": { $ref: "#/components/responses/DeployApprovalMutation" }
  /v1/orgs/{org_id}/deploy-approvals/{deploy_approval_id}/reject:
    post:
      operationId: deploy_approvals.reject
      summary: Reject or withdraw a request to deploy
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: string, maxLength: 500, description: Required for an override. }
      responses:
        "200": { $ref: "#/components/responses/DeployApprovalMutation" }
components:
  responses:
    DeployApprovalMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/DeployApproval" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    DeployApproval:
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
        request:
          type: object
          properties:
            deploy:
              type: object
              properties:
                release_id: { $ref: "#/components/schemas/Id" }
                process_types:
                  type: array
                  maxItems: 100
                  items: { type: string, pattern: "^[a-z][a-z0-9-]{0,31}$" }
                plan_hash: { type: string, maxLength: 100, description: The hash of the plan to approve. }
                allow_destructive: { type: boolean }
              required: [release_id, plan_hash]
            changes:
              type: array
              items: { type: string }
              description: The lines of the plan.
            by:
              type: object
              properties:
                id: { type: string, maxLength: 64 }
                name: { type: string, maxLength: 254 }
              required: [id, name]
            expires_at: { $ref: "#/components/schemas/Time" }
          required: [deploy, changes, by, expires_at]
        status: { enum: [pending, approved, overridden, rejected, expired] }
        decided_by:
          type: object
          properties:
            id: { type: string, maxLength: 64 }
            name: { type: string, maxLength: 254 }
          required: [id, name]
        reason: { type: string }
        deploy_id: { type: string, description: The deploy that the decision started. }
      required: [id, resource_version, created_at, updated_at, request, status, org_id, project_id, app_id, env_id]
