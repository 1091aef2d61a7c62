# Generated from NotificationFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/alert-notifications:
    get:
      operationId: alert_notifications.list
      summary: "List the notifications of an org, with their delivery attempts"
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
                    items: { $ref: "#/components/schemas/AlertNotification" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/alert-channels/{alert_channel_id}/test:
    post:
      operationId: alert_channels.test
      summary: "Send a test message to an alert channel of an org, and return the outcome"
      responses:
        "200": { $ref: "#/components/responses/AlertNotificationMutation" }
        "201": { $ref: "#/components/responses/AlertNotificationMutation" }
  /v1/cluster/alert-notifications:
    get:
      operationId: cluster_alert_notifications.list
      summary: "List the notifications of the cluster, with their delivery attempts"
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
                    items: { $ref: "#/components/schemas/AlertNotification" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/cluster/alert-channels/{alert_channel_id}/test:
    post:
      operationId: cluster_alert_channels.test
      summary: "Send a test message to an alert channel of the cluster, and return the outcome"
      responses:
        "200": { $ref: "#/components/responses/AlertNotificationMutation" }
        "201": { $ref: "#/components/responses/AlertNotificationMutation" }
components:
  responses:
    AlertNotificationMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/AlertNotification" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    AlertNotification:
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
        channel_id: { type: string }
        channel_name: { type: string }
        alert_id: { type: string, description: Absent for a test. }
        kind: { enum: [opened, updated, partly_resolved, resolved, test] }
        summary: { type: string }
        status: { enum: [pending, delivered, failed] }
        attempts:
          type: array
          items:
            type: object
            properties:
              at: { $ref: "#/components/schemas/Time" }
              error: { type: string, description: Why it failed. Absent if the destination accepted the message. }
            required: [at]
          description: The oldest comes first.
        retry_at: { $ref: "#/components/schemas/Time", description: "The time of the next attempt, after a failed one." }
      required: [id, resource_version, created_at, updated_at, channel_id, channel_name, kind, summary, status, attempts]
