# Generated from OverviewFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/problems:
    get:
      operationId: problems.list
      summary: List the problems of all resources that the caller may read
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ProblemList" }
  /v1/running-operations:
    get:
      operationId: running_operations.list
      summary: "List the unfinished deploys, tasks, VM operations, moves, backups and site jobs"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningOperationList" }
components:
  responses: {  }
  schemas:
    OverviewTarget:
      type: object
      properties:
        kind: { enum: [cluster, region, server, node, edge, pool, disk, vm, template, env, volume, alert_channel, budget, database, site_host, site_env, sites] }
        id: { type: string }
        name: { type: string, description: "APP/ENV for an environment; empty for the cluster." }
        org: { type: string, description: The name of its org. Absent for the resources of the cluster. }
        project: { type: string, description: "Only for an environment: the name of its project." }
        app: { type: string, description: "Only for an environment: the name of its app." }
        env: { type: string, description: "Only for an environment: its own name." }
      required: [kind, name]
    ActiveProblem:
      type: object
      properties:
        severity: { enum: [error, warning] }
        code: { type: string, description: "Stable, such as vm_not_scheduled." }
        target: { $ref: "#/components/schemas/OverviewTarget" }
        summary: { type: string }
        detail: { type: string, description: "The cause, if the summary does not contain it." }
        fix: { type: string, description: A command to run or a change to make. }
      required: [severity, code, target, summary, fix]
    ProblemList:
      type: object
      properties:
        items:
          type: array
          items: { $ref: "#/components/schemas/ActiveProblem" }
          description: Errors come before warnings.
        omitted: { type: integer, description: "The number of further items, which did not fit." }
        checked:
          type: array
          items: { type: string }
          description: The sources that were read. Those that the caller may not read are not listed.
        unreadable:
          type: array
          items: { type: string }
          description: "The sources that could not be read. Unless this is empty, the list may be incomplete."
      required: [items, omitted, checked, unreadable]
    RunningOperation:
      type: object
      properties:
        id: { type: string, description: "The id of the deploy, task or other resource that records the work." }
        kind: { enum: [deploy, task, vm_operation, move, snapshot, backup, restore, site_job, site_update_run] }
        action: { type: string, description: "What it does, such as rollback, migrate or env_promote." }
        target: { $ref: "#/components/schemas/OverviewTarget" }
        status: { enum: [queued, running] }
        detail: { type: string, description: "Its current step, or what it waits for." }
        created_at: { $ref: "#/components/schemas/Time" }
        command: { type: string, description: The command that shows more. }
      required: [id, kind, action, target, status, created_at, command]
    RunningOperationList:
      type: object
      properties:
        items:
          type: array
          items: { $ref: "#/components/schemas/RunningOperation" }
          description: The oldest comes first.
        omitted: { type: integer, description: "The number of further items, which did not fit." }
        checked:
          type: array
          items: { type: string }
          description: The sources that were read. Those that the caller may not read are not listed.
        unreadable:
          type: array
          items: { type: string }
          description: "The sources that could not be read. Unless this is empty, the list may be incomplete."
      required: [items, omitted, checked, unreadable]
