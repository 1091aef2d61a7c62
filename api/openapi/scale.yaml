paths:
  /v1/orgs/{org_id}/envs/{env_id}/scale:
    get:
      operationId: scale.get
      summary: Get the desired instance count of each process type
      responses:
        "200":
          description: The scales
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Scale" }
    patch:
      operationId: scale.set
      summary: Set the desired instance count of process types
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [scales]
              properties:
                scales:
                  type: array
                  minItems: 1
                  items:
                    type: object
                    required: [process_type, desired]
                    properties:
                      process_type: { type: string }
                      desired: { type: integer, minimum: 0, maximum: 1000 }
      responses:
        "200": { $ref: "#/components/responses/ScaleMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/restarts:
    post:
      operationId: restarts.create
      summary: Restart process types with a rollout
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              properties:
                process_types: { type: array, items: { type: string }, description: "The process types to restart; all if absent." }
      responses:
        "202": { $ref: "#/components/responses/ScaleMutation" }
        "200": { $ref: "#/components/responses/ScaleMutation" }
components:
  responses:
    ScaleMutation:
      description: The scales and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Scale" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Scale:
      type: object
      required: [env_id, org_id, resource_version, processes]
      properties:
        env_id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1, description: The version of the environment. }
        processes:
          type: array
          items:
            type: object
            required: [process_type, desired, wanted, min, max]
            properties:
              process_type: { type: string }
              desired: { type: [integer, "null"], description: null if none was set. }
              wanted: { type: integer, minimum: 0 }
              min: { type: integer, minimum: 0 }
              max: { type: integer, minimum: 0 }
              autoscale: { $ref: "#/components/schemas/Autoscale" }
    Autoscale:
      type: object
      description: Present if the manifest gives the process a target.
      required: [down_after_seconds, summary, changes]
      properties:
        target_requests: { type: integer }
        target_cpu_percent: { type: integer }
        down_after_seconds: { type: integer }
        requests_in_flight: { type: number, description: Of all instances together. Absent if it is unknown or has no target. }
        cpu_millis: { type: number, description: CPU milliseconds per second of all instances together. Absent if it is unknown or has no target. }
        summary: { type: string, description: The load in words and anything that limits autoscaling. }
        changes:
          type: array
          description: The last ten automatic changes with the newest first.
          items:
            type: object
            required: [changed_at, previous, desired, reason]
            properties:
              changed_at: { type: string, format: date-time }
              previous: { type: integer }
              desired: { type: integer }
              reason: { type: string }
