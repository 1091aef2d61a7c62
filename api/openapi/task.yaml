paths:
  /v1/orgs/{org_id}/envs/{env_id}/tasks:
    get:
      operationId: tasks.list
      summary: List the unfinished and recent tasks of an environment
      responses:
        "200":
          description: A page of tasks
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Task" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: tasks.create
      summary: Run a command in a fresh instance of the desired release
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                command:
                  type: array
                  maxItems: 64
                  items: { type: string }
                  description: Replaces the image's CMD. Without it, a scheduled process runs its own command.
                process_type: { type: string, description: "The process whose settings apply; by default web, or else the first." }
                timeout_seconds: { type: integer, minimum: 1, maximum: 86400 }
                rescue:
                  type: boolean
                  description: Runs no command, but waits for exec sessions with all volumes of the process. It starts once no instance has the private ones.
                reason: { type: string, maxLength: 500, description: Required in a protected environment. }
      responses:
        "202": { $ref: "#/components/responses/TaskMutation" }
        "200": { $ref: "#/components/responses/TaskMutation" }
  /v1/orgs/{org_id}/tasks/{task_id}:
    get:
      operationId: tasks.get
      summary: Get a task
      responses:
        "200":
          description: The task
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Task" }
  /v1/orgs/{org_id}/tasks/{task_id}/cancel:
    post:
      operationId: tasks.cancel
      summary: Stop a task; one that has finished is unchanged
      requestBody:
        required: false
        content:
          application/json:
            schema: { type: object, additionalProperties: false }
      responses:
        "202": { $ref: "#/components/responses/TaskMutation" }
        "200": { $ref: "#/components/responses/TaskMutation" }
  /v1/orgs/{org_id}/tasks/{task_id}/output/stream:
    get:
      operationId: tasks.output
      summary: Stream the output of a task from its first line, as SSE or NDJSON
      description: >-
        Log records, and an object of type task whenever the task changes. The last object has the type done, the task, and
        complete, which is false if the node could not be reached. With follow=true it is sent when the task has finished.
        After a lost connection, resume with the last cursor.
      responses:
        "200":
          description: A stream of records
          content:
            text/event-stream: { schema: { type: string } }
            application/x-ndjson: { schema: { type: string } }
  /v1/orgs/{org_id}/envs/{env_id}/schedules:
    get:
      operationId: schedules.list
      summary: List scheduled processes with their next and recent runs
      responses:
        "200":
          description: A page of schedules
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Schedule" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
components:
  responses:
    TaskMutation:
      description: The task and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Task" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Task:
      type: object
      description: One command, run at most once in a fresh instance.
      required: [id, org_id, env_id, created_at, updated_at, resource_version, kind, process_type, release_id, deploy_id, command,
        timeout_seconds, scheduled_for, reason, status, instance_id, node_id, started_at, finished_at, exit_code, reason_code, detail]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
        kind: { enum: [release, run, scheduled] }
        process_type: { type: string }
        release_id: { $ref: "#/components/schemas/Id" }
        deploy_id: { type: [string, "null"], description: "The deploy, if the task is a release command." }
        command: { type: array, items: { type: string }, description: "Redacted. Empty: the process's own command." }
        timeout_seconds: { type: integer, minimum: 1, description: Counted from started_at. }
        scheduled_for: { type: [string, "null"], description: Null unless a schedule created the task. }
        reason: { type: [string, "null"], description: The justification that the user gave. }
        status: { enum: [pending, running, succeeded, failed, cancelled, skipped] }
        instance_id: { type: [string, "null"] }
        node_id: { type: [string, "null"] }
        started_at: { type: [string, "null"], description: When it was placed on a node. }
        finished_at: { type: [string, "null"] }
        exit_code: { type: [integer, "null"] }
        reason_code: { type: [string, "null"], description: "Why it waits, stops or did not succeed." }
        detail: { type: [string, "null"] }
    Schedule:
      type: object
      required: [id, env_id, process_type, schedule, next_run_at, runs]
      properties:
        id: { type: string, description: The process type. }
        env_id: { $ref: "#/components/schemas/Id" }
        process_type: { type: string }
        schedule: { type: string, description: "Cron expression." }
        timezone: { type: string, description: "The time zone of the expression, such as Europe/Berlin. Absent: UTC." }
        next_run_at: { $ref: "#/components/schemas/Time" }
        runs: { type: array, items: { $ref: "#/components/schemas/Task" }, description: "The last five, newest first." }
