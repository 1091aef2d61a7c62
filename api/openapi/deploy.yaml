paths:
  /v1/orgs/{org_id}/envs/{env_id}/plan:
    post:
      operationId: plans.create
      summary: Plan a deploy without applying it
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                release_id: { $ref: "#/components/schemas/Id" }
                image_ref: { type: string }
                manifest: { type: string, description: "The text of vt.toml, instead of release_id." }
                process_types: { type: array, minItems: 1, items: { type: string } }
      responses:
        "200":
          description: The plan
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DeployPlan" }
  /v1/orgs/{org_id}/envs/{env_id}/deploys:
    get:
      operationId: deploys.list
      summary: List the deploys of an environment
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Deploy" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: deploys.create
      summary: Deploy a release to an environment
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [release_id]
              properties:
                release_id: { $ref: "#/components/schemas/Id" }
                process_types: { type: array, minItems: 1, items: { type: string } }
                plan_hash: { type: string, description: The hash of the reviewed plan. The request fails with plan_stale if the plan has changed. }
                allow_destructive: { type: boolean }
      responses:
        "202": { $ref: "#/components/responses/DeployMutation" }
        "200": { $ref: "#/components/responses/DeployMutation" }
  /v1/orgs/{org_id}/deploys/{deploy_id}:
    get:
      operationId: deploys.get
      summary: Get a deploy
      responses:
        "200":
          description: The deploy
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Deploy" }
  /v1/orgs/{org_id}/deploys/{deploy_id}/rollbacks:
    post:
      operationId: rollbacks.create
      summary: Roll back from a deploy to an earlier release
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                release_id: { $ref: "#/components/schemas/Id" }
                plan_hash: { type: string }
                allow_destructive: { type: boolean }
      responses:
        "202": { $ref: "#/components/responses/DeployMutation" }
        "200": { $ref: "#/components/responses/DeployMutation" }
components:
  responses:
    DeployMutation:
      description: The deploy and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Deploy" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    DeployPlan:
      type: object
      required: [env_id, release_id, plan_hash, event_id, destructive, process_types, changes]
      properties:
        env_id: { $ref: "#/components/schemas/Id" }
        release_id: { type: [string, "null"] }
        plan_hash: { type: string, pattern: "^sha256:[0-9a-f]{64}$" }
        event_id: { type: integer, minimum: 0, description: The newest event that the plan is based on. }
        destructive: { type: boolean }
        approval_required: { type: boolean, description: Whether a second person must approve a deploy of this plan. }
        process_types: { type: array, items: { type: string } }
        changes: { type: array, items: { $ref: "#/components/schemas/Change" } }
        warnings: { type: array, items: { type: string }, description: "Risks of the deploy, such as data that no volume holds." }
        reservation_change:
          type: object
          description: How much more is reserved after the deploy; negative for less. The operation prices.estimate returns its monthly cost.
          required: [cpu_millis, memory_bytes, volume_bytes]
          properties:
            cpu_millis: { type: integer }
            memory_bytes: { type: integer }
            volume_bytes: { type: integer }
    Deploy:
      type: object
      required: [id, org_id, project_id, app_id, env_id, kind, release_id, process_types, strategy, plan_hash, previous,
        status, created_at, updated_at, resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        kind: { enum: [deploy, rollback] }
        release_id: { $ref: "#/components/schemas/Id" }
        process_types: { type: array, items: { type: string } }
        strategy: { enum: [rolling, replace, mixed] }
        plan_hash: { type: string }
        previous: { type: object, additionalProperties: { type: string }, description: The previous release of each process type. }
        status: { enum: [queued, rolling, succeeded, failed, superseded] }
        release_task_id: { type: string, description: The task of the release command. The deploy is queued while it runs. }
        reason_code: { type: string }
        detail: { type: string }
        message: { type: string }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
