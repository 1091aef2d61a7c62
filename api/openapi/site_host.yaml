# Generated from SiteHostFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-hosts:
    get:
      operationId: site_hosts.list
      summary: List the site hosts of an org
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
                    items: { $ref: "#/components/schemas/SiteHost" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: site_hosts.create
      summary: Register a site host and create its SSH key
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                address: { type: string, maxLength: 253, pattern: "^[A-Za-z0-9:][A-Za-z0-9.:-]*$", description: A hostname or an IP address. }
                vm_id: { $ref: "#/components/schemas/Id", description: "A vt VM, instead of an address. Operators only." }
                ssh_port: { type: integer, minimum: 1, maximum: 65535, description: The default is 22. }
                ssh_user: { type: string, maxLength: 32, pattern: "^[a-z_][a-z0-9_.-]*$", description: The default is root. Another user needs sudo without a password. }
              required: [name]
      responses:
        "200": { $ref: "#/components/responses/SiteHostMutation" }
        "201": { $ref: "#/components/responses/SiteHostMutation" }
  /v1/orgs/{org_id}/site-hosts/{site_host_id}:
    get:
      operationId: site_hosts.get
      summary: Get a site host
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteHost" }
    patch:
      operationId: site_hosts.update
      summary: "Change the address, port or user of a site host"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                address: { type: string, maxLength: 253, pattern: "^[A-Za-z0-9:][A-Za-z0-9.:-]*$" }
                ssh_port: { type: integer, minimum: 1, maximum: 65535 }
                ssh_user: { type: string, maxLength: 32, pattern: "^[a-z_][a-z0-9_.-]*$" }
      responses:
        "200": { $ref: "#/components/responses/SiteHostMutation" }
    delete:
      operationId: site_hosts.delete
      summary: Forget a site host that has no sites
      responses:
        "200":
          description: The receipt of the deletion
          content:
            application/json:
              schema: { $ref: "#/components/schemas/NoResource" }
  /v1/orgs/{org_id}/site-hosts/{site_host_id}/check:
    post:
      operationId: site_hosts.check
      summary: "Check a site host, and pin its key at the first contact"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                accept_host_key: { type: string, maxLength: 60, pattern: "^SHA256:[A-Za-z0-9+/]{43}$", description: "Pins the key that the host presents, if it has this fingerprint." }
      responses:
        "200": { $ref: "#/components/responses/SiteHostMutation" }
  /v1/orgs/{org_id}/site-hosts/{site_host_id}/provision:
    post:
      operationId: site_hosts.provision
      summary: Install and configure the software of a site host
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties: {  }
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
components:
  responses:
    SiteHostMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/SiteHost" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    SiteHostFinding:
      type: object
      properties:
        code: { type: string }
        message: { type: string }
        fix: { type: string }
      required: [code, message, fix]
    SiteHostPhp:
      type: object
      properties:
        default_version: { type: string, description: The version of the environments that have not chosen one. }
        offered:
          type: array
          items: { type: string }
          description: "The versions that an environment can choose: those from 8.1 on that are installed or in the package sources."
        installed:
          type: array
          items: { type: string }
      required: [default_version, offered, installed]
    SiteHost:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        name: { type: string }
        address: { type: string }
        ssh_port: { type: integer }
        ssh_user: { type: string }
        host_key: { type: string }
        vm_id: { type: string, description: The vt VM from which the address was taken. }
        public_key: { type: string, description: The line to add to the authorized_keys file of the SSH user. }
        status: { enum: [new, provisioning, active, unreachable] }
        findings:
          type: array
          items: { $ref: "#/components/schemas/SiteHostFinding" }
          description: The problems that the latest check found.
        php: { $ref: "#/components/schemas/SiteHostPhp", description: Absent until a check has found PHP on the host. }
        checked_at: { $ref: "#/components/schemas/Time" }
        provisioned_at: { $ref: "#/components/schemas/Time" }
      required: [id, resource_version, created_at, updated_at, name, address, ssh_port, ssh_user, public_key, status, findings, org_id]
