paths:
  /v1/orgs/{org_id}/envs/{env_id}/metrics:
    get:
      operationId: usage_history.env
      summary: Get the recent CPU, memory and request history of an environment's instances
      parameters:
        - { $ref: "#/components/parameters/UsageWindow" }
      responses:
        "200": { $ref: "#/components/responses/UsageHistory" }
  /v1/nodes/{node_id}/metrics:
    get:
      operationId: usage_history.node
      summary: Get the recent CPU, memory and request history of a node
      parameters:
        - { $ref: "#/components/parameters/UsageWindow" }
      responses:
        "200": { $ref: "#/components/responses/UsageHistory" }
  /v1/vms/{vm_id}/metrics:
    get:
      operationId: usage_history.vm
      summary: Get the recent CPU, memory and request history of a standalone VM
      parameters:
        - { $ref: "#/components/parameters/UsageWindow" }
      responses:
        "200": { $ref: "#/components/responses/UsageHistory" }
components:
  parameters:
    UsageWindow:
      name: window
      in: query
      required: false
      description: How far back the history reaches.
      schema: { type: string, enum: [15m, 1h, 6h], default: 1h }
  responses:
    UsageHistory:
      description: The history that this server has collected since it started
      content:
        application/json:
          schema: { $ref: "#/components/schemas/UsageHistory" }
  schemas:
    UsageHistory:
      type: object
      required: [step_seconds, series]
      properties:
        step_seconds: { type: integer, description: The time between two points. }
        series:
          type: array
          description: One series for each instance that has a sample in the window, including stopped ones, or one for the node or VM.
          items: { $ref: "#/components/schemas/UsageSeries" }
    UsageSeries:
      type: object
      required: [id, name, kind, points]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        name: { type: string, description: A label for the instance, node or VM. }
        kind: { type: string, enum: [instance, node, vm] }
        points:
          type: array
          description: One point for each step of the window, oldest first. All series of a response have the same times.
          items: { $ref: "#/components/schemas/UsagePoint" }
    UsagePoint:
      type: object
      description: The averages over one step. A value that was not reported is null.
      required: [time, cpu_millis, memory_bytes, requests_per_second]
      properties:
        time: { type: string, format: date-time, description: The start of the step. }
        cpu_millis: { type: [integer, "null"], description: CPU use; 1000 is one fully used core. }
        memory_bytes: { type: [integer, "null"], description: Memory in use. }
        requests_per_second: { type: [number, "null"], description: Requests of HTTP routes plus new connections of other routes. }
