# Generated from ChannelFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/alert-channels:
    get:
      operationId: alert_channels.list
      summary: List the alert channels of an org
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
                    items: { $ref: "#/components/schemas/AlertChannel" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: alert_channels.create
      summary: Create an alert channel of an org
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                type: { enum: [webhook, slack, email, heartbeat] }
                min_severity: { enum: [error, warning], description: Less severe alerts are not sent. The default is warning. }
                url: { type: string, maxLength: 2000, description: "For every type but email. It is stored encrypted, and never returned." }
                email: { $ref: "#/components/schemas/AlertEmailSettings" }
                smtp_password: { type: string, minLength: 1, maxLength: 1024, description: "It is stored encrypted, and never returned." }
              required: [name, type]
      responses:
        "200":
          description: "The resource, the receipt, and the resource's secret if it has one"
          content:
            application/json:
              schema:
                type: object
                properties:
                  resource: { oneOf: [{ $ref: "#/components/schemas/AlertChannel" }, { type: "null" }] }
                  receipt: { $ref: "#/components/schemas/Receipt" }
                  secret: { type: [string, "null"], description: "Shown only once; null in an idempotent replay." }
                required: [resource, receipt]
        "201":
          description: "The resource, the receipt, and the resource's secret if it has one"
          content:
            application/json:
              schema:
                type: object
                properties:
                  resource: { oneOf: [{ $ref: "#/components/schemas/AlertChannel" }, { type: "null" }] }
                  receipt: { $ref: "#/components/schemas/Receipt" }
                  secret: { type: [string, "null"], description: "Shown only once; null in an idempotent replay." }
                required: [resource, receipt]
  /v1/orgs/{org_id}/alert-channels/{alert_channel_id}:
    get:
      operationId: alert_channels.get
      summary: Get an alert channel of an org
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AlertChannel" }
    patch:
      operationId: alert_channels.update
      summary: Change an alert channel of an org
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                min_severity: { enum: [error, warning] }
                url: { type: string, maxLength: 2000 }
                email: { $ref: "#/components/schemas/AlertEmailSettings", description: "Replaces all e-mail settings. Another server, port or username needs the password again." }
                smtp_password: { type: string, minLength: 1, maxLength: 1024 }
      responses:
        "200": { $ref: "#/components/responses/AlertChannelMutation" }
    delete:
      operationId: alert_channels.delete
      summary: Delete an alert channel of an org
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/cluster/alert-channels:
    get:
      operationId: cluster_alert_channels.list
      summary: List the alert channels of the cluster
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
                    items: { $ref: "#/components/schemas/AlertChannel" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: cluster_alert_channels.create
      summary: Create an alert channel of the cluster
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                type: { enum: [webhook, slack, email, heartbeat] }
                min_severity: { enum: [error, warning], description: Less severe alerts are not sent. The default is warning. }
                url: { type: string, maxLength: 2000, description: "For every type but email. It is stored encrypted, and never returned." }
                email: { $ref: "#/components/schemas/AlertEmailSettings" }
                smtp_password: { type: string, minLength: 1, maxLength: 1024, description: "It is stored encrypted, and never returned." }
              required: [name, type]
      responses:
        "200":
          description: "The resource, the receipt, and the resource's secret if it has one"
          content:
            application/json:
              schema:
                type: object
                properties:
                  resource: { oneOf: [{ $ref: "#/components/schemas/AlertChannel" }, { type: "null" }] }
                  receipt: { $ref: "#/components/schemas/Receipt" }
                  secret: { type: [string, "null"], description: "Shown only once; null in an idempotent replay." }
                required: [resource, receipt]
        "201":
          description: "The resource, the receipt, and the resource's secret if it has one"
          content:
            application/json:
              schema:
                type: object
                properties:
                  resource: { oneOf: [{ $ref: "#/components/schemas/AlertChannel" }, { type: "null" }] }
                  receipt: { $ref: "#/components/schemas/Receipt" }
                  secret: { type: [string, "null"], description: "Shown only once; null in an idempotent replay." }
                required: [resource, receipt]
  /v1/cluster/alert-channels/{alert_channel_id}:
    get:
      operationId: cluster_alert_channels.get
      summary: Get an alert channel of the cluster
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AlertChannel" }
    patch:
      operationId: cluster_alert_channels.update
      summary: Change an alert channel of the cluster
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                min_severity: { enum: [error, warning] }
                url: { type: string, maxLength: 2000 }
                email: { $ref: "#/components/schemas/AlertEmailSettings", description: "Replaces all e-mail settings. Another server, port or username needs the password again." }
                smtp_password: { type: string, minLength: 1, maxLength: 1024 }
      responses:
        "200": { $ref: "#/components/responses/AlertChannelMutation" }
    delete:
      operationId: cluster_alert_channels.delete
      summary: Delete an alert channel of the cluster
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    AlertChannelMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/AlertChannel" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    AlertEmailSettings:
      type: object
      properties:
        to:
          type: array
          minItems: 1
          maxItems: 20
          items: { type: string, maxLength: 254 }
        from: { type: string, maxLength: 254 }
        smtp_host: { type: string, minLength: 1, maxLength: 253 }
        smtp_port: { type: integer, minimum: 1, maximum: 65535 }
        smtp_security: { enum: [starttls, tls, none] }
        smtp_username: { type: string, minLength: 1, maxLength: 256 }
      required: [to, from, smtp_host, smtp_port, smtp_security]
    AlertChannelHealth:
      type: object
      properties:
        last_attempt:
          type: object
          properties:
            at: { $ref: "#/components/schemas/Time" }
            error: { type: string, description: Why it failed. Absent if the destination accepted the message. }
          required: [at]
        failures: { type: integer, description: The number of attempts that failed since the last success. }
      required: [last_attempt, failures]
    AlertChannel:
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
        name: { type: string }
        type: { enum: [webhook, slack, email, heartbeat] }
        min_severity: { enum: [error, warning], description: Less severe alerts are not sent. Absent for a heartbeat. }
        host: { type: string, description: "The host of the URL, whose rest is secret, or the SMTP server." }
        email: { $ref: "#/components/schemas/AlertEmailSettings" }
        health: { $ref: "#/components/schemas/AlertChannelHealth", description: Absent until the first attempt. }
      required: [id, resource_version, created_at, updated_at, name, type, host]
