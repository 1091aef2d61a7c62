paths:
  /v1/networks:
    get:
      operationId: networks.list
      summary: List VM networks
      responses:
        "200":
          description: A page of networks
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/VmNetwork" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: networks.create
      summary: Create a network that VMs on any node can join
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                cidr6: { type: [string, "null"], description: "/48 to /120; may overlap other networks. Defaults to a random unique local /64." }
                cidr4: { type: [string, "null"], description: "A private prefix, /16 to /29. If absent, VMs get no IPv4 address in this network." }
                mtu: { type: [integer, "null"], minimum: 1280, maximum: 9000, description: "Defaults to 1350. A larger value requires span `node`." }
                span: { enum: [node, cluster, null], description: "With `node`, only VMs on the same node reach each other. Defaults to `cluster`." }
                gateway: { enum: [none, null], description: "The network's gateway. There is none: a VM's default route uses its first interface." }
                bridge: { type: [string, "null"], maxLength: 15, description: "A bridge or Ethernet interface of the nodes. The network is then their LAN, which assigns the addresses; mtu defaults to 1500." }
                vlan: { type: [integer, "null"], minimum: 0, maximum: 4094, description: "The 802.1Q id of a bridged network. Absent or 0 for untagged frames." }
      responses:
        "201": { $ref: "#/components/responses/VmNetworkMutation" }
        "200": { $ref: "#/components/responses/VmNetworkMutation" }
  /v1/networks/{network_id}:
    get:
      operationId: networks.get
      summary: Get a network and its members
      responses:
        "200":
          description: The network
          content:
            application/json:
              schema: { $ref: "#/components/schemas/VmNetwork" }
    patch:
      operationId: networks.update
      summary: Update a network; while it has members, only its name can change
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                cidr6: { type: string }
                cidr4: { type: [string, "null"] }
                mtu: { type: integer, minimum: 1280, maximum: 9000 }
                span: { enum: [node, cluster] }
                gateway: { enum: [none] }
                bridge: { type: string, maxLength: 15, description: "Only for a bridged network." }
                vlan: { type: integer, minimum: 0, maximum: 4094, description: "0 removes the VLAN." }
      responses:
        "200": { $ref: "#/components/responses/VmNetworkMutation" }
    delete:
      operationId: networks.delete
      summary: Delete a network that has no members
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/networks/{network_id}/vms:
    post:
      operationId: networks.join
      summary: Add a stopped VM to the network; it gets the interface at its next start
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [vm_id]
              properties:
                vm_id: { $ref: "#/components/schemas/Id" }
                ipv6: { type: [string, "null"], description: "Defaults to the next free address." }
                ipv4: { type: [string, "null"], description: "Defaults to the next free address." }
      responses:
        "200": { $ref: "#/components/responses/VmNetworkMutation" }
  /v1/networks/{network_id}/vms/{vm_id}:
    delete:
      operationId: networks.leave
      summary: Remove a stopped VM from the network
      responses:
        "200": { $ref: "#/components/responses/VmNetworkMutation" }
components:
  responses:
    VmNetworkMutation:
      description: The network and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/VmNetwork" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    VmNetwork:
      type: object
      required: [id, created_at, updated_at, resource_version, name, vni, cidr6, cidr4, mtu, span, gateway, vms]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer, minimum: 1 }
        name: { type: string }
        vni: { type: integer, minimum: 1, description: "The VXLAN network identifier." }
        cidr6: { type: string }
        cidr4: { type: [string, "null"] }
        mtu: { type: integer }
        span: { enum: [node, cluster], description: "Whether only VMs on the same node reach each other, or all members." }
        gateway: { enum: [none] }
        bridge: { type: [string, "null"], description: "The bridge or interface of the nodes; null for a private network. In a bridged network, cidr6 and the members' ipv6 are link-local." }
        vlan: { type: [integer, "null"] }
        vms:
          type: array
          items:
            type: object
            required: [vm_id, ipv6, ipv4]
            properties:
              vm_id: { $ref: "#/components/schemas/Id" }
              mac: { type: string }
              ipv6: { type: string }
              ipv4: { type: [string, "null"] }
