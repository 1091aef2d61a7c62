paths:
  /v1/orgs/{org_id}/envs/{env_id}/instances:
    get:
      operationId: instances.list
      summary: List the instances of an environment, including stopped ones
      responses:
        "200":
          description: A page of instances
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Instance" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/orgs/{org_id}/instances/{instance_id}:
    get:
      operationId: instances.get
      summary: Get an instance
      responses:
        "200":
          description: The instance
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Instance" }
  /v1/orgs/{org_id}/instances/{instance_id}/restart:
    post:
      operationId: instances.restart
      summary: Drain an instance so that the scheduler replaces it
      requestBody:
        required: false
        content:
          application/json:
            schema: { type: object, additionalProperties: false }
      responses:
        "202": { $ref: "#/components/responses/InstanceMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/processes:
    get:
      operationId: processes.list
      summary: List the desired and actual state of each process type, with the reason for any difference
      responses:
        "200":
          description: All process types
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Process" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/orgs/{org_id}/envs/{env_id}/status:
    get:
      operationId: envs.status
      summary: Get whether an environment has converged to its desired state
      responses:
        "200":
          description: The environment with its process types
          content:
            application/json:
              schema: { $ref: "#/components/schemas/EnvStatus" }
  /v1/orgs/{org_id}/env-statuses:
    get:
      operationId: envs.statuses
      summary: List the status of all environments of an org
      responses:
        "200":
          description: A page of environments with their process types
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/EnvStatus" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
components:
  responses:
    InstanceMutation:
      description: The instance and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Instance" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    NullableText:
      type: [string, "null"]
    Condition:
      type: object
      required: [type, status, reason_code, detail]
      properties:
        type: { type: string }
        status: { type: boolean }
        reason_code: { $ref: "#/components/schemas/NullableText" }
        detail: { $ref: "#/components/schemas/NullableText" }
        since: { $ref: "#/components/schemas/Time" }
    Instance:
      type: object
      description: One VM of a process type. Its workload is immutable, and the status stopped is final.
      required: [id, org_id, env_id, created_at, updated_at, resource_version, process_type, node_id, driver, release_id,
        secrets_version_id, deploy_id, group_spec_hash, overlay_ipv6, resources, status, reason_code, detail, boot_id,
        restart_count, exit_code, desired, actual, conditions]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
        process_type: { type: string }
        node_id: { $ref: "#/components/schemas/Id" }
        driver: { type: string }
        region: { type: string, description: That of its node; absent if the node has none. }
        isolation:
          description: How it is isolated from other instances on its node. Containers share the node's kernel.
          enum: [vm, namespaces (weak), none]
        release_id: { $ref: "#/components/schemas/Id" }
        secrets_version_id: { $ref: "#/components/schemas/NullableText" }
        deploy_id: { $ref: "#/components/schemas/NullableText" }
        task_id: { type: string, description: Present if the instance runs a task. }
        group_spec_hash: { type: string }
        overlay_ipv6: { type: string, format: ipv6 }
        resources:
          type: object
          required: [cpu_millis, memory_bytes, disk_bytes]
          properties:
            cpu_millis: { type: integer }
            memory_bytes: { type: integer }
            disk_bytes: { type: integer }
        status: { enum: [allocated, booting, ready, draining, stopped, failed, unknown], description: "`unknown`: its node does not report; `actual.status` has the last report." }
        reason_code: { $ref: "#/components/schemas/NullableText" }
        detail: { $ref: "#/components/schemas/NullableText" }
        boot_id: { $ref: "#/components/schemas/NullableText" }
        restart_count: { type: integer, minimum: 0 }
        sleep: { $ref: "#/components/schemas/InstanceSleep" }
        exit_code: { type: [integer, "null"] }
        desired:
          type: object
          required: [state, reason_code, since]
          properties:
            state: { enum: [running, draining, stopped] }
            reason_code: { $ref: "#/components/schemas/NullableText" }
            since: { $ref: "#/components/schemas/Time" }
        actual:
          type: object
          required: [status, reason_code, since]
          properties:
            status: { enum: [allocated, booting, ready, draining, stopped, failed] }
            reason_code: { $ref: "#/components/schemas/NullableText" }
            since: { $ref: "#/components/schemas/Time" }
        conditions:
          type: array
          items: { $ref: "#/components/schemas/Condition" }
    InstanceSleep:
      type: object
      description: Present while an instance with `sleep_after` is ready. It comes from the node's latest heartbeat, and changes without events.
      required: [state, after_seconds, wakes]
      properties:
        state: { enum: [awake, sleeping, waking] }
        since: { type: string, format: date-time, description: Absent until the instance first sleeps. }
        after_seconds: { type: integer, minimum: 1 }
        reason:
          description: What keeps it awake; `sleep_pool_full` keeps it asleep.
          enum: [connection, session, keep_awake_file, cpu, network, guest_unresponsive, suspend_failed, sleep_pool_full]
        wakes: { type: integer, minimum: 0 }
        last_wake:
          type: object
          required: [cause, at, duration_ms, cold]
          properties:
            cause:
              type: object
              required: [source]
              properties:
                source: { enum: [edge, instance, session] }
                address: { type: string, description: The overlay address of the edge or instance. }
                port: { type: integer, description: The port that it connected to. }
            at: { type: string, format: date-time }
            duration_ms: { type: integer }
            cold: { type: boolean, description: Whether the process was started again instead of resumed. }
    Process:
      type: object
      description: A process type of an environment.
      required: [id, env_id, process_type, release_id, deploy_id, group_spec_hash, wanted, ready, old, starting, reason_code,
        detail, blocked, desired, actual, conditions]
      properties:
        id: { type: string, description: The process type. }
        env_id: { $ref: "#/components/schemas/Id" }
        process_type: { type: string }
        release_id: { $ref: "#/components/schemas/NullableText" }
        deploy_id: { $ref: "#/components/schemas/NullableText" }
        group_spec_hash: { $ref: "#/components/schemas/NullableText" }
        schedule: { type: string, description: Present if the process runs as scheduled tasks. }
        wanted: { type: integer, minimum: 0 }
        ready: { type: integer, minimum: 0, description: "Ready instances of the desired release. An instance that has exited is not ready." }
        unknown: { type: integer, minimum: 0, description: "Instances that were ready when their node stopped reporting. They do not count as ready." }
        sleeping: { type: integer, minimum: 1, description: "Instances that are asleep, which count as ready. Absent if there are none." }
        completed: { type: integer, minimum: 0, description: Exited with code 0 and not restarted by the restart policy. }
        failure:
          type: object
          description: Present if the process does not start, or exited with an error and is not restarted.
          required: [instance_id, reason_code, detail, exit_code]
          properties:
            instance_id: { $ref: "#/components/schemas/Id" }
            reason_code: { type: string }
            detail: { type: string }
            exit_code: { type: [integer, "null"] }
        old: { type: integer, minimum: 0, description: "Instances of another release or specification." }
        starting: { type: integer, minimum: 0 }
        reason_code: { $ref: "#/components/schemas/NullableText" }
        detail: { $ref: "#/components/schemas/NullableText" }
        blocked: { type: boolean, description: "Whether the rollout cannot progress without intervention." }
        desired:
          type: object
          required: [wanted, release_id]
          properties:
            wanted: { type: integer, minimum: 0 }
            release_id: { $ref: "#/components/schemas/NullableText" }
        actual:
          type: object
          required: [ready, old, starting]
          properties:
            ready: { type: integer, minimum: 0 }
            old: { type: integer, minimum: 0 }
            starting: { type: integer, minimum: 0 }
        conditions:
          type: array
          items: { $ref: "#/components/schemas/Condition" }
    EnvStatus:
      type: object
      required: [id, org_id, name, created_at, updated_at, resource_version, desired, actual, conditions, processes]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        name: { type: string }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
        last_deploy_at: { type: string, format: date-time, description: When its latest deploy was created; absent if it has none. }
        desired:
          type: object
          required: [processes]
          properties: { processes: { type: integer } }
        actual:
          type: object
          required: [converged]
          properties: { converged: { type: integer, description: "The number of process types that have converged." } }
        conditions:
          type: array
          items: { $ref: "#/components/schemas/Condition" }
        processes:
          type: array
          items: { $ref: "#/components/schemas/Process" }
