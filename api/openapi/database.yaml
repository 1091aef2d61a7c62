# Generated from DatabaseFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/orgs/{org_id}/databases:
    get:
      operationId: databases.list
      summary: List the managed PostgreSQL databases of an org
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
                    items: { $ref: "#/components/schemas/Database" }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
                required: [items, next_cursor]
    post:
      operationId: databases.create
      summary: Create a PostgreSQL database
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                project_id: { $ref: "#/components/schemas/Id" }
                name: { type: string, pattern: "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$" }
                image: { type: string, minLength: 1, maxLength: 512, description: The default is postgres.image in the cluster configuration. }
                memory_bytes: { type: integer, minimum: 268435456, maximum: 70368744177664, description: The default is 1 GiB. }
                disk_bytes: { type: integer, minimum: 1073741824, maximum: 70368744177664, description: The default is 10 GiB. }
                standby: { type: boolean, description: Whether to run a synchronous standby on another node. }
                region: { type: string, maxLength: 32, pattern: "^[a-z](?:[a-z0-9-]{0,30}[a-z0-9])?$", description: "The default is the cluster's default region." }
                settings:
                  type: object
                  propertyNames: { maxLength: 63 }
                  additionalProperties: { type: string, maxLength: 200 }
                  description: "PostgreSQL parameters, such as work_mem."
                allow_create_database: { type: boolean, description: "Whether apps may create further databases, for example for tests." }
              required: [project_id, name]
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
        "201": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}:
    get:
      operationId: databases.get
      summary: "Get a database, also after its deletion"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Database" }
    delete:
      operationId: databases.delete
      summary: Delete a database that is not attached
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/resize:
    post:
      operationId: databases.resize
      summary: "Change the memory of a database, or grow its disk"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                memory_bytes: { type: integer, minimum: 268435456, maximum: 70368744177664 }
                disk_bytes: { type: integer, minimum: 1073741824, maximum: 70368744177664, description: It can only grow. }
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/settings:
    patch:
      operationId: databases.configure
      summary: "Change the settings of a database, and restart it if they need that"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                settings:
                  type: object
                  propertyNames: { maxLength: 63 }
                  additionalProperties: { type: string, maxLength: 200 }
                  description: The PostgreSQL parameters to change. An empty value restores the default.
                allow_create_database: { type: boolean, description: "Whether apps may create further databases, for example for tests." }
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/activity:
    get:
      operationId: databases.activity
      summary: "Get the sessions, lock waits, slowest queries and largest tables of a database"
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DatabaseActivity" }
  /v1/orgs/{org_id}/databases/{database_id}/upgrade:
    post:
      operationId: databases.upgrade
      summary: "Change the image of a database, or copy it to a newer major version"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                image: { type: string, minLength: 1, maxLength: 512, description: "The default is the current reference, whose tag may have moved." }
                name: { type: string, pattern: "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$", description: "For a newer major version or a locale conversion: the new database, which receives the data and the attachments." }
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
        "201": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/standby:
    put:
      operationId: databases.add_standby
      summary: Add a synchronous standby with automatic failover
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                region: { type: string, maxLength: 32, pattern: "^[a-z](?:[a-z0-9-]{0,30}[a-z0-9])?$", description: "The default is the region of the primary. In another one, every commit waits for a round trip." }
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
    delete:
      operationId: databases.remove_standby
      summary: Remove the standby of a database
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/switchover:
    post:
      operationId: databases.switchover
      summary: Make the standby of a database its primary
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                force: { type: boolean, description: "Also promotes a standby that is behind, if the primary's node is fenced. Its missing commits are lost." }
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/password:
    post:
      operationId: databases.password
      summary: Return the password for connections through a port forward
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DatabaseLogin" }
  /v1/orgs/{org_id}/databases/{database_id}/import:
    post:
      operationId: databases.import
      summary: Copy another PostgreSQL database into an empty one
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                url: { type: string, maxLength: 2000, description: "postgres://USER:PASSWORD@HOST:PORT/DATABASE. It is stored encrypted until the import ends." }
                upload: { type: string, pattern: "^[a-z0-9]{1,64}$", description: "Instead of url: the suffix of a dump that an exec session has stored as $PGDATA/../upload-SUFFIX." }
                schemas:
                  type: array
                  maxItems: 50
                  items: { type: string, minLength: 1, maxLength: 63 }
                  description: The only schemas to import.
                exclude_schemas:
                  type: array
                  maxItems: 50
                  items: { type: string, minLength: 1, maxLength: 63 }
                  description: The schemas to leave out.
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/attachments/{env_id}:
    put:
      operationId: databases.attach
      summary: "Give an environment a role, network access and a secret with the URL"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                variable: { type: string, pattern: "^[A-Za-z_][A-Za-z0-9_]{0,127}$", description: The secret that receives the URL. The default is DATABASE_URL. }
                read_variable: { type: string, pattern: "^[A-Za-z_][A-Za-z0-9_]{0,127}$", description: "A second secret, whose URL leads to the standby while that is in sync, and otherwise to the primary." }
                replace: { type: boolean, description: "Whether to overwrite that secret, and detach the database that it names." }
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
        "201": { $ref: "#/components/responses/DatabaseMutation" }
    delete:
      operationId: databases.detach
      summary: "Remove the role, network access and secret of an environment"
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/attachments/{env_id}/rotate:
    post:
      operationId: databases.rotate
      summary: Give an attached environment a new role and password
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/restore:
    post:
      operationId: databases.restore
      summary: Restore a point in time to a new database
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, pattern: "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$", description: The name of the new database. }
                time: { $ref: "#/components/schemas/Time" }
                before_deploy_id: { $ref: "#/components/schemas/Id", description: "Restores the time at which this deploy was created, before its release command." }
                current: { type: boolean, description: "Restores the present, which needs a running source." }
                scrub_sql: { type: string, description: "SQL that runs as one transaction before any client can connect; at most 64 KiB." }
                region: { type: string, maxLength: 32, pattern: "^[a-z](?:[a-z0-9-]{0,30}[a-z0-9])?$", description: The default is the region of the source. }
                project_id: { $ref: "#/components/schemas/Id", description: The default is the project of the source. Required if that was deleted. }
              required: [name]
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
        "201": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/backup:
    post:
      operationId: databases.backup
      summary: Take a base backup of a database now
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
  /v1/orgs/{org_id}/databases/{database_id}/drill:
    post:
      operationId: databases.drill
      summary: Test the backups by a restore to a temporary database
      responses:
        "200": { $ref: "#/components/responses/DatabaseMutation" }
        "201": { $ref: "#/components/responses/DatabaseMutation" }
components:
  responses:
    DatabaseMutation:
      description: The resource and the receipt
      content:
        application/json:
          schema:
            type: object
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Database" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
            required: [resource, receipt]
  schemas:
    DatabaseStandby:
      type: object
      properties:
        status: { enum: [pending, catching_up, in_sync, taking_over, removing], description: Only a standby that is in sync takes over automatically. }
        detail: { type: string, description: The fault that keeps it from being in sync. }
        node: { type: string }
        region: { type: string }
        lag_bytes: { type: integer, description: The WAL that it has not stored yet. Absent unless it is connected. }
        in_sync_until: { $ref: "#/components/schemas/Time", description: A forced switchover can lose the commits since this time. }
        serves_reads: { type: boolean, description: Whether read URLs lead to it. Otherwise they lead to the primary. }
      required: [status]
    DatabaseAttachment:
      type: object
      properties:
        env_id: { $ref: "#/components/schemas/Id" }
        variable: { type: string, description: The secret that holds the URL. }
        ready: { type: boolean, description: Whether its role is known to exist. }
        rotating: { type: boolean, description: Whether its previous password is still valid. }
      required: [env_id, variable, ready]
    DatabaseBackupGap:
      type: object
      properties:
        since: { $ref: "#/components/schemas/Time" }
        until: { $ref: "#/components/schemas/Time" }
      required: [since, until]
    DatabaseBackup:
      type: object
      properties:
        store: { type: string, description: Absent until the cluster has a backup store. }
        restorable_since: { $ref: "#/components/schemas/Time", description: The earliest time to which it can be restored. }
        restorable_until: { $ref: "#/components/schemas/Time", description: The latest such time. Later commits are lost if its node is. }
        gaps:
          type: array
          items: { $ref: "#/components/schemas/DatabaseBackupGap" }
          description: "The periods in between that cannot be restored, because WAL is missing."
        pending_wal_bytes: { type: integer, description: The finished WAL that is not in the store yet. }
        base_pending: { type: boolean, description: "Whether a base backup was requested or taken, but cannot be restored yet." }
        lost_at: { $ref: "#/components/schemas/Time", description: When the store was found to have lost objects. The restore window excludes them. }
        error: { type: string }
    DatabaseOrigin:
      type: object
      properties:
        database_id: { $ref: "#/components/schemas/Id" }
        time: { $ref: "#/components/schemas/Time" }
        upgrade: { type: boolean, description: Whether it is a dump of the source in a newer major version. }
        drill: { type: boolean, description: "Whether the copy is a restore drill, which is deleted automatically." }
        temporary: { type: boolean, description: "Whether the copy belongs to a preview, and so has no backups." }
      required: [database_id, time, drill]
    DatabaseRun:
      type: object
      properties:
        id: { type: string }
        status: { enum: [running, succeeded, failed] }
        detail: { type: string }
        updated_at: { $ref: "#/components/schemas/Time" }
      required: [id, status, updated_at]
    Database:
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
        status: { enum: [creating, ready, updating, read_only, unavailable, failed, deleting, deleted] }
        detail: { type: string, description: "Why it is not ready, or what it is doing." }
        host: { type: string, description: The name under which attached environments reach it. }
        image: { type: string }
        version: { type: string, description: The version of PostgreSQL. Absent unless it is running. }
        memory_bytes: { type: integer }
        disk_bytes: { type: integer }
        free_bytes: { type: integer, description: The free space on its disk. Absent unless it is running. }
        server_app: { type: string, description: "The app that runs it, which has its logs and metrics." }
        instance_id: { $ref: "#/components/schemas/Id", description: The instance for exec sessions and port forwards. Absent unless one is ready. }
        node: { type: string, description: The node of the primary. }
        region: { type: string, description: The region of the primary. }
        standby: { $ref: "#/components/schemas/DatabaseStandby" }
        settings:
          type: object
          additionalProperties: { type: string }
          description: "The PostgreSQL parameters that differ from vt's defaults."
        allow_create_database: { type: boolean, description: Whether apps may create further databases. }
        pending_restart:
          type: array
          items: { type: string }
          description: The parameters that ALTER SYSTEM has changed and that need a restart.
        settings_error: { type: string, description: Why the last change of a parameter was reverted. }
        upgrade_error: { type: string, description: Why the last upgrade was reverted. }
        stale_collations:
          type: array
          items: { type: string }
          description: "The collations whose version has changed, so that indexes must be rebuilt."
        attachments:
          type: array
          items: { $ref: "#/components/schemas/DatabaseAttachment" }
        backup: { $ref: "#/components/schemas/DatabaseBackup" }
        restored_from: { $ref: "#/components/schemas/DatabaseOrigin" }
        last_import: { $ref: "#/components/schemas/DatabaseRun" }
        last_drill: { $ref: "#/components/schemas/DatabaseRun" }
      required: [id, resource_version, created_at, updated_at, name, status, host, image, memory_bytes, disk_bytes, server_app, attachments, backup]
    DatabaseSession:
      type: object
      properties:
        pid: { type: integer }
        role: { type: string }
        application: { type: string }
        state: { type: string }
        seconds: { type: integer, description: "The age of its transaction, or how long it has been idle." }
        blocked_by:
          type: array
          items: { type: integer }
          description: The sessions whose locks it waits for.
        query: { type: string }
      required: [pid, role, application, state, seconds, blocked_by, query]
    DatabaseQuery:
      type: object
      properties:
        query: { type: string }
        calls: { type: integer }
        total_ms: { type: integer }
        mean_ms: { type: integer }
        max_ms: { type: integer }
      required: [query, calls, total_ms, mean_ms, max_ms]
    DatabaseTable:
      type: object
      properties:
        name: { type: string }
        estimated_rows: { type: integer }
        size_bytes: { type: integer, description: "With its indexes. While the table is locked, an estimate without them." }
      required: [name, estimated_rows, size_bytes]
    DatabaseActivity:
      type: object
      properties:
        connections: { type: integer }
        max_connections: { type: integer }
        sessions:
          type: array
          items: { $ref: "#/components/schemas/DatabaseSession" }
          description: "At most 100: first those that block others, then those that wait for a lock."
        slowest_queries:
          type: array
          items: { $ref: "#/components/schemas/DatabaseQuery" }
          description: The ten with the most total time. Absent unless pg_stat_statements is loaded.
        largest_tables:
          type: array
          items: { $ref: "#/components/schemas/DatabaseTable" }
      required: [connections, max_connections, sessions, largest_tables]
    DatabaseLogin:
      type: object
      properties:
        user: { type: string }
        password: { type: string }
      required: [user, password]
