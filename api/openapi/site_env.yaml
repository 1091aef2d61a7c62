# Generated from SiteEnvFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/site-envs:
    get:
      operationId: site_envs.list
      summary: "List the environments of an org's sites"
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
                    items: { $ref: "#/components/schemas/SiteEnv" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
  /v1/orgs/{org_id}/sites/{site_id}/envs:
    post:
      operationId: site_envs.create
      summary: Copy an environment to a staging environment or a clone
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, pattern: "^[a-z][a-z0-9-]{0,31}$" }
                kind: { enum: [staging, clone] }
                source_env_id: { $ref: "#/components/schemas/Id", description: The default is production. }
                domain: { type: string, maxLength: 253, description: Required if the org has no preview domain. }
                expires_in_hours: { type: integer, minimum: 1, maximum: 8760, description: For clones. The default is 168. }
              required: [name, kind]
      responses:
        "200": { $ref: "#/components/responses/SiteEnvMutation" }
        "202": { $ref: "#/components/responses/SiteEnvMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}:
    get:
      operationId: site_envs.get
      summary: Get a site environment
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SiteEnv" }
    delete:
      operationId: site_envs.delete
      summary: "Delete a staging environment or clone, after a final backup"
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/settings:
    patch:
      operationId: site_envs.configure
      summary: Change the settings of an environment and apply them
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                php_memory_mb: { type: integer, minimum: 32, maximum: 16384 }
                php_upload_mb: { type: integer, minimum: 1, maximum: 16384 }
                php_max_execution_seconds: { type: integer, minimum: 1, maximum: 3600 }
                php_workers: { type: integer, minimum: 1, maximum: 256 }
                page_cache: { type: boolean }
                object_cache: { type: boolean }
                file_modifications: { enum: [open, locked], description: Whether WordPress may install and edit plugins and themes. }
                basic_auth: { type: boolean }
                mail: { type: boolean }
                cron: { type: boolean }
                outbound_http: { type: boolean }
                ssh_keys:
                  type: array
                  maxItems: 20
                  items: { type: string, maxLength: 2000 }
                  description: "Public keys that may use SSH and SFTP as the environment's user."
                health_paths:
                  type: array
                  maxItems: 20
                  items: { type: string, maxLength: 500, pattern: "^/[!-~]*$" }
                  description: Paths that the health check requests in addition to its own.
                persistent_dirs:
                  type: [array, "null"]
                  maxItems: 20
                  items: { type: string, maxLength: 200 }
                  description: "Directories of the web root that all releases share, in addition to the uploads and the defaults."
                php_version: { type: [string, "null"], maxLength: 5, pattern: "^[0-9]{1,2}\\.[0-9]{1,2}$", description: "One of the versions that the host offers, such as 8.4. Absent for the host's default." }
                rules: { oneOf: [{ $ref: "#/components/schemas/SiteRules" }, { type: "null" }] }
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/rules:
    post:
      operationId: site_envs.add_rules
      summary: "Add redirects, denied paths, headers or cache exclusions"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                redirects:
                  type: array
                  items: { $ref: "#/components/schemas/SiteRedirect" }
                denied_paths:
                  type: array
                  items: { type: string, maxLength: 600 }
                  description: "Paths that answer 403, with the paths below them. One * stands for any text."
                headers:
                  type: array
                  items: { $ref: "#/components/schemas/SiteHeader" }
                  description: Headers of every response.
                uncached_paths:
                  type: array
                  items: { type: string, maxLength: 600 }
                  description: "Paths that bypass the page cache, with the paths below them. One * stands for any text."
                uncached_cookies:
                  type: array
                  items: { type: string, maxLength: 100 }
                  description: "Names of cookies that bypass the page cache. A name may end with *."
                uncached_parameters:
                  type: array
                  items: { type: string, maxLength: 100 }
                  description: "Names of tracking parameters that bypass the page cache, as all other parameters do. A name may end with *."
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/rules/remove:
    post:
      operationId: site_envs.remove_rules
      summary: "Remove redirects, denied paths, headers or cache exclusions"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                redirects:
                  type: array
                  maxItems: 200
                  items: { type: string, maxLength: 600 }
                  description: The paths of redirects.
                denied_paths:
                  type: array
                  maxItems: 200
                  items: { type: string, maxLength: 600 }
                headers:
                  type: array
                  maxItems: 200
                  items: { type: string, maxLength: 100 }
                  description: The names of headers.
                uncached_paths:
                  type: array
                  maxItems: 200
                  items: { type: string, maxLength: 600 }
                uncached_cookies:
                  type: array
                  maxItems: 200
                  items: { type: string, maxLength: 100 }
                uncached_parameters:
                  type: array
                  maxItems: 200
                  items: { type: string, maxLength: 100 }
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/expiry:
    put:
      operationId: site_envs.set_expiry
      summary: Change when a clone is deleted
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                expires_in_hours: { type: integer, minimum: 1, maximum: 8760, description: Counted from now. }
              required: [expires_in_hours]
      responses:
        "200": { $ref: "#/components/responses/SiteEnvMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/refresh:
    post:
      operationId: site_envs.refresh
      summary: Replace the content of a staging environment or clone with a new copy
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                source_env_id: { $ref: "#/components/schemas/Id", description: The default is the environment from which this one was copied. }
      responses:
        "200": { $ref: "#/components/responses/JobMutation" }
        "202": { $ref: "#/components/responses/JobMutation" }
  /v1/orgs/{org_id}/site-envs/{site_env_id}/reset:
    post:
      operationId: site_envs.reset
      summary: "Verify a failed environment and make it active, or repeat its creation"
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
    SiteEnvMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/SiteEnv" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    SiteRedirect:
      type: object
      properties:
        path: { type: string, maxLength: 600, description: "One path, or with /* at its end also those below it." }
        to: { type: string, maxLength: 500, description: "A path or a URL. With /* at its end, it receives the rest of the requested path." }
        status: { type: integer, description: "301, which is the default, 302, 307 or 308." }
      required: [path, to]
    SiteHeader:
      type: object
      properties:
        name: { type: string, maxLength: 100 }
        value: { type: string, maxLength: 2000 }
      required: [name, value]
    SiteRules:
      type: object
      properties:
        redirects:
          type: array
          items: { $ref: "#/components/schemas/SiteRedirect" }
        denied_paths:
          type: array
          items: { type: string, maxLength: 600 }
          description: "Paths that answer 403, with the paths below them. One * stands for any text."
        headers:
          type: array
          items: { $ref: "#/components/schemas/SiteHeader" }
          description: Headers of every response.
        uncached_paths:
          type: array
          items: { type: string, maxLength: 600 }
          description: "Paths that bypass the page cache, with the paths below them. One * stands for any text."
        uncached_cookies:
          type: array
          items: { type: string, maxLength: 100 }
          description: "Names of cookies that bypass the page cache. A name may end with *."
        uncached_parameters:
          type: array
          items: { type: string, maxLength: 100 }
          description: "Names of tracking parameters that bypass the page cache, as all other parameters do. A name may end with *."
    SiteEnvSettings:
      type: object
      properties:
        php_memory_mb: { type: integer, minimum: 32, maximum: 16384 }
        php_upload_mb: { type: integer, minimum: 1, maximum: 16384 }
        php_max_execution_seconds: { type: integer, minimum: 1, maximum: 3600 }
        php_workers: { type: integer, minimum: 1, maximum: 256 }
        page_cache: { type: boolean }
        object_cache: { type: boolean }
        file_modifications: { enum: [open, locked], description: Whether WordPress may install and edit plugins and themes. }
        basic_auth: { type: boolean }
        mail: { type: boolean }
        cron: { type: boolean }
        outbound_http: { type: boolean }
        ssh_keys:
          type: array
          maxItems: 20
          items: { type: string, maxLength: 2000 }
          description: "Public keys that may use SSH and SFTP as the environment's user."
        health_paths:
          type: array
          maxItems: 20
          items: { type: string, maxLength: 500, pattern: "^/[!-~]*$" }
          description: Paths that the health check requests in addition to its own.
        persistent_dirs:
          type: array
          maxItems: 20
          items: { type: string, maxLength: 200 }
          description: "Directories of the web root that all releases share, in addition to the uploads and the defaults."
        php_version: { type: string, maxLength: 5, pattern: "^[0-9]{1,2}\\.[0-9]{1,2}$", description: "One of the versions that the host offers, such as 8.4. Absent for the host's default." }
        rules: { $ref: "#/components/schemas/SiteRules" }
      required: [php_memory_mb, php_upload_mb, php_max_execution_seconds, php_workers, page_cache, object_cache, file_modifications, basic_auth, mail, cron, outbound_http, ssh_keys, health_paths]
    SiteEnv:
      type: object
      properties:
        id: { $ref: "#/components/schemas/Id" }
        org_id: { $ref: "#/components/schemas/Id" }
        resource_version: { type: integer, minimum: 1 }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        name: { type: string }
        kind: { enum: [production, staging, clone] }
        state: { enum: [creating, active, cloning, deploying, restoring, deleting, failed] }
        site_id: { $ref: "#/components/schemas/Id" }
        site_name: { type: string }
        host_id: { $ref: "#/components/schemas/Id" }
        source_env_id: { $ref: "#/components/schemas/Id", description: The environment from which this one was copied. }
        url: { type: string, description: "The address of WordPress: the primary domain if there is one, otherwise the preview hostname." }
        preview_hostname: { type: string }
        primary_domain: { type: string }
        current_release_id: { $ref: "#/components/schemas/Id", description: Absent until the creation has succeeded. }
        settings: { $ref: "#/components/schemas/SiteEnvSettings" }
        settings_pending: { type: boolean, description: Whether the settings have yet to be applied to the host. }
        expires_at: { $ref: "#/components/schemas/Time", description: When a clone is deleted. }
      required: [id, resource_version, created_at, updated_at, name, kind, state, site_id, site_name, host_id, url, settings, settings_pending, org_id]
