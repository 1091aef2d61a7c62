# Generated from RouteFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/envs/{env_id}/routes:
    get:
      operationId: routes.list
      summary: List the routes of an environment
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
                    items: { $ref: "#/components/schemas/Route" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: routes.create
      summary: Route a hostname or a port to a process or a standalone VM
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                kind: { enum: [tls_passthrough, tcp_raw, http, http_terminate, udp] }
                target:
                  type: object
                  properties:
                    process_type: { type: string }
                    port: { type: [integer, string], description: The number or the name of a declared port. }
                  required: [port]
                target_vm_id: { $ref: "#/components/schemas/Id", description: "A standalone VM instead of target.process_type. Only operators can route to a VM, and target.port must be a number." }
                hostname: { type: string }
                listen_port: { type: integer, minimum: 1, maximum: 65535 }
                path_prefix: { type: string, description: "Only for kind http, for example /api. Omit it to match every path." }
                proxy_protocol: { enum: ["off", v2] }
                backend_expects_proxy_protocol: { type: boolean }
                ipv4: { enum: ["off", also, required] }
                allow_no_sni: { type: boolean }
                balance: { enum: [round_robin, least_connections] }
                max_connections: { type: integer, minimum: 0, maximum: 10000000, description: "The limit of open connections on each edge. 0 selects the cluster's limit for a route." }
                terminate_on_delete: { type: boolean, description: Whether deleting the route closes its open connections. }
                proxy_tlvs:
                  type: array
                  items: { enum: [authority, unique_id, route_id, crc32c] }
                options: { $ref: "#/components/schemas/RouteOptionsChange" }
              required: [target]
      responses:
        "200": { $ref: "#/components/responses/RouteMutation" }
        "201": { $ref: "#/components/responses/RouteMutation" }
  /v1/orgs/{org_id}/routes:
    get:
      operationId: routes.list_in_org
      summary: List the routes of all environments of an org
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
                    items: { $ref: "#/components/schemas/Route" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/envs/{env_id}/endpoints:
    get:
      operationId: endpoints.list
      summary: List the public addresses and serving state of each route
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
                    items: { $ref: "#/components/schemas/Endpoint" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/vms/{vm_id}/routes:
    get:
      operationId: routes.of_vm
      summary: "List the routes to a standalone VM, in all environments"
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
                    items: { $ref: "#/components/schemas/Route" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/routes/{route_id}:
    get:
      operationId: routes.get
      summary: Get a route
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Route" }
    patch:
      operationId: routes.update
      summary: Change the target or the settings of a route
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
                    port: { type: [integer, string], description: The number or the name of a declared port. }
                target_vm_id: { $ref: "#/components/schemas/Id", description: "A standalone VM instead of target.process_type. Only operators can route to a VM, and target.port must be a number." }
                proxy_protocol: { enum: ["off", v2] }
                backend_expects_proxy_protocol: { type: boolean }
                ipv4: { enum: ["off", also, required] }
                allow_no_sni: { type: boolean }
                balance: { enum: [round_robin, least_connections] }
                max_connections: { type: integer, minimum: 0, maximum: 10000000, description: "The limit of open connections on each edge. 0 selects the cluster's limit for a route." }
                terminate_on_delete: { type: boolean, description: Whether deleting the route closes its open connections. }
                proxy_tlvs:
                  type: array
                  items: { enum: [authority, unique_id, route_id, crc32c] }
                options: { $ref: "#/components/schemas/RouteOptionsChange" }
      responses:
        "200": { $ref: "#/components/responses/RouteMutation" }
    delete:
      operationId: routes.delete
      summary: Delete a route
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
components:
  responses:
    RouteMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Route" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    RouteOptions:
      type: object
      description: The options of an http route. Those that are off are absent.
      properties:
        strip_prefix: { type: boolean }
        sticky: { type: boolean }
        compress: { type: boolean }
        http2: { type: boolean }
        max_body_bytes: { type: integer, minimum: 0 }
        allow:
          type: array
          items: { type: string }
        password_protected: { type: boolean }
        redirect_to: { type: string }
        maintenance: { type: string }
        noindex: { type: boolean }
    RouteVerification:
      type: object
      description: The DNS record that proves control of the hostname. Present until the record is found.
      properties:
        record_type: { enum: [TXT] }
        record_name: { type: string }
        record_value: { type: string }
      required: [record_type, record_name, record_value]
    Route:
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
        kind: { enum: [tls_passthrough, tcp_raw, http, http_terminate, udp] }
        hostname: { type: string }
        listen_port: { type: integer }
        path_prefix: { type: string }
        options: { $ref: "#/components/schemas/RouteOptions" }
        target:
          type: object
          properties:
            process_type: { type: string, pattern: "^[a-z][a-z0-9-]{0,31}$" }
            port: { type: integer, minimum: 1, maximum: 65535 }
            vm_id: { $ref: "#/components/schemas/Id", description: "The standalone VM that receives the traffic; process_type is then vm." }
          required: [process_type, port]
        proxy_protocol: { enum: ["off", v2] }
        backend_expects_proxy_protocol: { type: boolean }
        proxy_tlvs:
          type: array
          items: { type: string }
        ipv4: { enum: ["off", also, required] }
        allow_no_sni: { type: boolean }
        balance: { enum: [round_robin, least_connections] }
        max_connections: { type: integer, minimum: 0 }
        terminate_on_delete: { type: boolean }
        managed_by: { enum: [manifest, api] }
        url: { type: string, description: "Only for kind http: https://host[:port][/prefix]." }
        verification: { $ref: "#/components/schemas/RouteVerification" }
      required: [id, resource_version, created_at, updated_at, kind, listen_port, target, proxy_protocol, backend_expects_proxy_protocol, proxy_tlvs, ipv4, allow_no_sni, balance, max_connections, terminate_on_delete, managed_by, org_id, project_id, app_id, env_id]
    RouteOptionsChange:
      type: object
      description: "Only for kind http. An absent option is unchanged; false, 0 or an empty value turns it off."
      properties:
        strip_prefix: { type: boolean, description: Whether the path prefix is removed from the path that the process receives. }
        sticky: { type: boolean, description: Whether each visitor is sent to the same instance. }
        compress: { type: boolean, description: Whether text responses are compressed with gzip. }
        http2: { type: boolean, description: "Whether the process speaks HTTP/2 without TLS, as gRPC servers do." }
        max_body_bytes: { type: integer, minimum: 0, description: The size of the largest request body. }
        allow:
          type: array
          maxItems: 256
          items: { type: string }
          description: The addresses and CIDR blocks of the visitors that are served.
        password_sha256: { type: string, pattern: "^([0-9a-f]{64})?$", description: "The SHA-256 of the password for basic authentication, in hexadecimal. The event log retains it, so the password must have 128 random bits." }
        redirect_to: { type: string, maxLength: 267, description: "An origin, such as https://example.com, to which every request is redirected with its path and query." }
        maintenance: { type: string, maxLength: 500, description: The text of a page that answers every request with status 503. }
        noindex: { type: boolean, description: Whether responses ask search engines not to index them. }
    EndpointEdge:
      type: object
      properties:
        edge_id: { $ref: "#/components/schemas/Id" }
        addresses:
          type: array
          items: { type: string }
        status: { enum: [bound, failed, pending], description: "pending until the edge reports on the route, and while it is disconnected." }
        outdated: { type: boolean, description: Whether the edge rejected its newest routing table and still uses an older one. }
      required: [edge_id, addresses, status, outdated]
    Endpoint:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        route_id: { $ref: "#/components/schemas/Id" }
        env_id: { $ref: "#/components/schemas/Id" }
        kind: { enum: [tls_passthrough, tcp_raw, http, http_terminate, udp] }
        hostname: { type: string }
        listen_port: { type: integer }
        path_prefix: { type: string }
        url: { type: string, description: "Only for kind http: https://host[:port][/prefix]." }
        addresses:
          type: array
          items: { type: string }
          description: The addresses of the edges that serve the route.
        state: { enum: [serving, pending, failed] }
        reason_code: { enum: [pending_verification, edge_not_applied, bind_failed, no_ready_backend, certificate_pending, certificate_failed, ipv4_not_enabled, maintenance, null], description: Null if the route is served as configured. }
        detail: { type: string, description: Explains the reason and where to investigate. }
        verification: { $ref: "#/components/schemas/RouteVerification" }
        ready_backends: { type: integer, minimum: 0 }
        edges:
          type: array
          items: { $ref: "#/components/schemas/EndpointEdge" }
          description: The status of the route on each edge.
      required: [id, route_id, env_id, kind, listen_port, addresses, state, reason_code, ready_backends, edges]
