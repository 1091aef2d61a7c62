paths:
  /v1/orgs/{org_id}/envs/{env_id}/routes:
    get:
      operationId: routes.list
      summary: Routes of an environment
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Route" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: routes.create
      summary: Make a hostname or a port lead to a process
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [target]
              properties:
                kind: { enum: [tls_passthrough, tcp_raw, http, http_terminate] }
                hostname: { type: string }
                listen_port: { type: integer, minimum: 1, maximum: 65535 }
                path_prefix: { type: string, description: "Only for kind http, such as /api; absent for every path." }
                target:
                  type: object
                  required: [process_type, port]
                  properties:
                    process_type: { type: string }
                    port: { type: [integer, string], description: Number or name. }
                proxy_protocol: { enum: ["off", v2] }
                backend_expects_proxy_protocol: { type: boolean }
                proxy_tlvs: { type: array, items: { enum: [authority, unique_id, route_id, crc32c] } }
                ipv4: { enum: ["off", also, required] }
                allow_no_sni: { type: boolean }
                balance: { enum: [round_robin, least_connections] }
                max_connections:
                  type: integer
                  minimum: 0
                  maximum: 10000000
                  description: Open ones on one edge; 0 for as many as the cluster allows a route.
                terminate_on_delete: { type: boolean, description: Deleting the route ends its open connections. }
      responses:
        "201": { $ref: "#/components/responses/RouteMutation" }
        "200": { $ref: "#/components/responses/RouteMutation" }
  /v1/orgs/{org_id}/envs/{env_id}/endpoints:
    get:
      operationId: endpoints.list
      summary: What routes look like from outside, and why not
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Endpoint" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/orgs/{org_id}/routes/{route_id}:
    get:
      operationId: routes.get
      summary: A route
      responses:
        "200":
          description: The route
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Route" }
    patch:
      operationId: routes.update
      summary: Change where a route leads, or how
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                target:
                  type: object
                  properties:
                    process_type: { type: string }
                    port: { type: [integer, string], description: Number or name. }
                proxy_protocol: { enum: ["off", v2] }
                backend_expects_proxy_protocol: { type: boolean }
                proxy_tlvs: { type: array, items: { enum: [authority, unique_id, route_id, crc32c] } }
                ipv4: { enum: ["off", also, required] }
                allow_no_sni: { type: boolean }
                balance: { enum: [round_robin, least_connections] }
                max_connections:
                  type: integer
                  minimum: 0
                  maximum: 10000000
                  description: Open ones on one edge; 0 for as many as the cluster allows a route.
                terminate_on_delete: { type: boolean, description: Deleting the route ends its open connections. }
      responses:
        "200": { $ref: "#/components/responses/RouteMutation" }
    delete:
      operationId: routes.delete
      summary: Delete a route
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    RouteMutation:
      description: The route and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource:
                oneOf: [{ $ref: "#/components/schemas/Route" }, { type: "null" }]
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    Endpoint:
      type: object
      required: [id, route_id, env_id, kind, listen_port, addresses, state, reason_code, ready_backends, edges]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        route_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        kind: { enum: [tls_passthrough, tcp_raw, http, http_terminate] }
        hostname: { type: string }
        listen_port: { type: integer }
        path_prefix: { type: string }
        url: { type: string, description: "Only of kind http: https://host[:port][/prefix]." }
        addresses: { type: array, items: { type: string }, description: Of the edges that have the route. }
        state: { enum: [serving, pending, failed] }
        reason_code:
          enum: [pending_verification, edge_not_applied, bind_failed, no_ready_backend, certificate_pending, certificate_failed,
            ipv4_not_enabled, null]
          description: null when it serves as it was asked to.
        detail: { type: string, description: What the reason means and where to look. }
        verification: { $ref: "#/components/schemas/RouteVerification" }
        ready_backends: { type: integer, minimum: 0 }
        edges: { type: array, items: { $ref: "#/components/schemas/EndpointEdge" }, description: What each edge made of it. }
    EndpointEdge:
      type: object
      required: [edge_id, addresses, status, outdated]
      properties:
        edge_id: { $ref: "#/components/schemas/Id" }
        addresses: { type: array, items: { type: string } }
        status: { enum: [bound, failed, pending], description: pending while the edge has said nothing of it. }
        outdated: { type: boolean, description: Whether the edge refused its newest table and goes on with an older one. }
    RouteVerification:
      type: object
      description: The record that proves the hostname; there while it is awaited.
      required: [record_type, record_name, record_value]
      properties:
        record_type: { enum: [TXT] }
        record_name: { type: string }
        record_value: { type: string }
    Route:
      type: object
      required: [id, org_id, project_id, app_id, env_id, kind, listen_port, target, proxy_protocol,
        backend_expects_proxy_protocol, proxy_tlvs, ipv4, allow_no_sni, balance, max_connections,
        terminate_on_delete, managed_by, created_at, updated_at,
        resource_version]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        project_id: { $ref: "#/components/schemas/Id" }
        app_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        kind: { enum: [tls_passthrough, tcp_raw, http, http_terminate] }
        hostname: { type: string }
        listen_port: { type: integer }
        path_prefix: { type: string }
        url: { type: string, description: "Only of kind http: https://host[:port][/prefix]." }
        target:
          type: object
          required: [process_type, port]
          properties:
            process_type: { type: string }
            port: { type: integer }
        proxy_protocol: { enum: ["off", v2] }
        backend_expects_proxy_protocol: { type: boolean }
        proxy_tlvs: { type: array, items: { type: string } }
        ipv4: { enum: ["off", also, required] }
        allow_no_sni: { type: boolean }
        balance: { enum: [round_robin, least_connections] }
        max_connections: { type: integer, minimum: 0 }
        terminate_on_delete: { type: boolean }
        verification: { $ref: "#/components/schemas/RouteVerification" }
        managed_by: { enum: [manifest, api] }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
