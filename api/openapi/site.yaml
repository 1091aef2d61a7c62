# Generated from SiteFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/sites:
    get:
      operationId: sites.list
      summary: List the sites of an org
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
                    items: { $ref: "#/components/schemas/Site" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: sites.create
      summary: Create a site with a new WordPress installation
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                host_id: { $ref: "#/components/schemas/Id", description: Required if the org has several hosts. }
                domain: { type: string, maxLength: 253, description: Required if the org has no preview domain. }
                title: { type: string, minLength: 1, maxLength: 200, description: The default is the name. }
                admin_user: { type: string, maxLength: 60, pattern: "^[A-Za-z0-9_][A-Za-z0-9_.@-]*$", description: The default is admin. }
                admin_email: { type: string, maxLength: 100, pattern: "^[^@\\s]+@[^@\\s]+\\.[^@\\s]+$", description: The default is the address of the user who creates the site. }
                wordpress_version: { type: string, maxLength: 20, pattern: "^\\d+\\.\\d+(\\.\\d+)?$", description: The default is the latest release. }
                php_version: { type: string, maxLength: 5, pattern: "^[0-9]{1,2}\\.[0-9]{1,2}$", description: "The default is the host's." }
              required: [name]
      responses:
        "200": { $ref: "#/components/responses/SiteMutation" }
        "202": { $ref: "#/components/responses/SiteMutation" }
  /v1/orgs/{org_id}/sites/{site_id}:
    get:
      operationId: sites.get
      summary: Get a site
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Site" }
    delete:
      operationId: sites.delete
      summary: "Delete a site and all its environments, after a final backup"
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-overview:
    get:
      operationId: sites.overview
      summary: "Count the jobs, hosts and sites of an org"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteOverview" }
components:
  responses:
    SiteMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Site" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    Site:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        name: { type: string }
        host_id: { $ref: "#/components/schemas/Id" }
        production_env_id: { $ref: "#/components/schemas/Id" }
        state: { enum: [creating, active, cloning, deploying, restoring, deleting, failed] }
      required: [id, resource_version, created_at, updated_at, name, host_id, production_env_id, state, org_id]
    SiteOverview:
      type: object
      properties:
        running_jobs: { type: integer }
        queued_jobs: { type: integer }
        hosts: { type: integer }
        active_hosts: { type: integer }
        sites: { type: integer }
        failed_sites: { type: integer }
      required: [running_jobs, queued_jobs, hosts, active_hosts, sites, failed_sites]
