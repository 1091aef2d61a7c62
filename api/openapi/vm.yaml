paths:
  /v1/vms:
    get:
      operationId: vms.list
      summary: List standalone VMs
      responses:
        "200":
          description: A page of VMs
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/Vm" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
    post:
      operationId: vms.create
      summary: Create a VM from an OCI image or a template, and optionally start it
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                image: { type: [string, "null"], maxLength: 512, description: "A reference with a tag or digest. It is resolved once, at creation." }
                firmware: { type: [string, "null"], enum: [bios, uefi, null], description: "The firmware to boot with, for an image that holds a bootable disk." }
                ssh_keys: { type: array, maxItems: 32, items: { type: string }, description: "SSH public keys to authorize, for a bootable disk that runs cloud-init." }
                user_data: { type: [string, "null"], description: "cloud-init user data of at most 64 KiB, for a bootable disk. It is stored encrypted and never returned. An empty string drops that of the template." }
                iso: { type: [string, "null"], maxLength: 512, description: "A reference to an image that holds an ISO, for the CD-ROM drive. Without image and template_id, the disk starts empty and the firmware defaults to bios." }
                template_id: { type: [string, "null"], description: "An alternative to image. Absent settings are taken from the template." }
                command: { type: array, maxItems: 64, items: { type: string }, description: "Replaces the image's command." }
                driver: { type: [string, "null"], description: "The required driver. By default the node chooses." }
                policy: { type: [string, "null"], description: "The name of a placement policy." }
                node_id: { type: [string, "null"], description: "The node for the first placement. It does not pin the VM." }
                preemptible: { type: boolean, description: "Whether it may be stopped to free memory for a VM of higher priority." }
                nested_virtualization: { type: boolean, description: "Whether the guest may run VMs of its own. Off by default." }
                resources: { $ref: "#/components/schemas/VmSize" }
                labels: { type: object, additionalProperties: { type: string } }
                protected: { type: boolean }
                backup: { $ref: "#/components/schemas/VmBackupSchedule" }
                ha: { $ref: "#/components/schemas/VmHaSettings" }
                start: { type: boolean }
      responses:
        "201": { $ref: "#/components/responses/VmMutation" }
        "200": { $ref: "#/components/responses/VmMutation" }
  /v1/vms/{vm_id}:
    get:
      operationId: vms.get
      summary: Get a VM
      responses:
        "200":
          description: The VM
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Vm" }
    patch:
      operationId: vms.update
      summary: Update a VM; command and resources can change only while it is stopped
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                name: { type: string, minLength: 1, maxLength: 64 }
                policy: { type: [string, "null"], description: "The name of a placement policy. Null or an empty name removes it." }
                preemptible: { type: boolean }
                nested_virtualization: { type: boolean, description: "Can change only while the VM is stopped." }
                user_data: { type: [string, "null"], description: "Replaces the cloud-init user data of a stopped VM. Null or an empty string removes it." }
                iso: { type: [string, "null"], maxLength: 512, description: "Inserts an ISO into a stopped VM. Null or an empty string ejects it, also while the VM runs." }
                command: { type: array, maxItems: 64, items: { type: string } }
                resources: { $ref: "#/components/schemas/VmSize" }
                labels: { type: object, additionalProperties: { type: [string, "null"] }, description: "A null value removes the label." }
                protected: { type: boolean }
                backup: { $ref: "#/components/schemas/VmBackupSchedule" }
                ha: { $ref: "#/components/schemas/VmHaSettings" }
      responses:
        "200": { $ref: "#/components/responses/VmMutation" }
    delete:
      operationId: vms.delete
      summary: Delete a VM and its disk
      parameters:
        - name: force
          in: query
          schema: { type: boolean, default: false }
          description: Delete the VM even if it is not stopped.
      responses:
        "200": { $ref: "#/components/responses/VmMutation" }
  /v1/vms/{vm_id}/start:
    post:
      operationId: vms.start
      summary: Start a VM
      responses:
        "202": { $ref: "#/components/responses/VmMutation" }
        "200": { $ref: "#/components/responses/VmMutation" }
  /v1/vms/{vm_id}/stop:
    post:
      operationId: vms.stop
      summary: Shut a VM down, and kill it after a grace period; its disk is retained
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                grace_seconds: { type: integer, minimum: 1, maximum: 3600, description: "The time until the VM is killed. Defaults to 30." }
      responses:
        "202": { $ref: "#/components/responses/VmMutation" }
        "200": { $ref: "#/components/responses/VmMutation" }
  /v1/vms/{vm_id}/reboot:
    post:
      operationId: vms.reboot
      summary: Reboot a VM on the same node
      responses:
        "200": { $ref: "#/components/responses/VmMutation" }
        "202": { $ref: "#/components/responses/VmMutation" }
  /v1/vms/{vm_id}/pause:
    post:
      operationId: vms.pause
      summary: Pause a VM, retaining its memory
      responses:
        "202": { $ref: "#/components/responses/VmMutation" }
        "200": { $ref: "#/components/responses/VmMutation" }
  /v1/vms/{vm_id}/resume:
    post:
      operationId: vms.resume
      summary: Resume a paused VM
      responses:
        "202": { $ref: "#/components/responses/VmMutation" }
        "200": { $ref: "#/components/responses/VmMutation" }
  /v1/vms/{vm_id}/console:
    post:
      operationId: vms.console
      summary: Create a single-use grant to run a command in a VM
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [command]
              properties:
                command: { type: array, minItems: 1, maxItems: 64, items: { type: string } }
                tty: { type: boolean }
                cols: { type: integer, minimum: 1, maximum: 1000 }
                rows: { type: integer, minimum: 1, maximum: 1000 }
                stdin: { type: boolean }
                env: { type: object, additionalProperties: { type: string } }
                reason: { type: [string, "null"], maxLength: 500 }
                max_duration_s: { type: integer, minimum: 60, maximum: 86400 }
                resume_grace_s: { type: integer, minimum: 0, maximum: 300 }
      responses:
        "201": { $ref: "#/components/responses/VmConsoleMutation" }
        "200": { $ref: "#/components/responses/VmConsoleMutation" }
  /v1/vms/{vm_id}/display:
    post:
      operationId: vms.display
      summary: Create a single-use grant for a VM's graphical console; the session's input and output are the VNC protocol
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                reason: { type: [string, "null"], maxLength: 500 }
                max_duration_s: { type: integer, minimum: 60, maximum: 86400 }
      responses:
        "201": { $ref: "#/components/responses/VmConsoleMutation" }
        "200": { $ref: "#/components/responses/VmConsoleMutation" }
  /v1/vms/{vm_id}/logs:
    get:
      operationId: vm_logs.list
      summary: List the log records of a VM, by default the newest
      responses:
        "200":
          description: A page of records; a record of type partial names a node that did not answer
          content:
            application/json:
              schema:
                type: object
                required: [items, next_cursor]
                properties:
                  items: { type: array, items: { $ref: "#/components/schemas/LogRecord" } }
                  next_cursor: { $ref: "#/components/schemas/NextCursor" }
  /v1/vms/{vm_id}/logs/stream:
    get:
      operationId: vm_logs.stream
      summary: Stream the log records of a VM as SSE or NDJSON
      responses:
        "200":
          description: A stream of records
          content:
            text/event-stream: { schema: { type: string } }
            application/x-ndjson: { schema: { type: string } }
components:
  responses:
    VmConsoleMutation:
      description: The session and the receipt; its token is shown once
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/VmConsole" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
              secret: { type: [string, "null"] }
    VmMutation:
      description: The VM and the receipt
      content:
        application/json:
          schema:
            type: object
            required: [resource, receipt]
            properties:
              resource: { oneOf: [{ $ref: "#/components/schemas/Vm" }, { type: "null" }] }
              receipt: { $ref: "#/components/schemas/Receipt" }
  schemas:
    VmConsole:
      type: object
      required: [id, created_at, updated_at, resource_version, instance_id, command, tty, status, expires_at, exec_id, connect_url]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer }
        instance_id: { type: string, description: "The VM's id." }
        command: { type: array, items: { type: string } }
        reason: { type: [string, "null"] }
        tty: { type: boolean }
        status: { enum: [granted, connected, ended] }
        expires_at: { type: string }
        exit_code: { type: [integer, "null"] }
        end_reason: { type: [string, "null"] }
        bytes_in: { type: [integer, "null"] }
        bytes_out: { type: [integer, "null"] }
        exec_id: { type: string }
        connect_url: { type: string }
    VmHaSettings:
      type: object
      description: High availability. An absent value stays unchanged.
      properties:
        mode: { enum: ["off", restart], description: "`restart`: when its node fails, the VM restarts on another node from its latest backup. This turns on a backup every 5 minutes if the VM has no schedule." }
        fencing: { enum: [self, device, manual], description: "The evidence that the failed node has stopped the VM; `self` by default." }
    VmHa:
      type: object
      required: [mode, state, restarts_last_hour]
      properties:
        mode: { enum: ["off", restart] }
        fencing: { enum: [self, device, manual], description: Absent if the mode is off. }
        state:
          description: Whether the VM would survive the loss of its node or, after a loss, why it waits.
          enum: ["off", inactive, pending, protected, no_backup, no_witness, unprotected, fence_pending, restart_limit, restarting]
        detail: { type: string, description: The cause and the fix. }
        restarts_last_hour: { type: integer }
    VmSize:
      type: object
      properties:
        cpu_millis: { type: integer, minimum: 50, description: "1000 per core; a weight, not a limit." }
        memory_bytes: { type: integer, minimum: 67108864, description: "A limit, never oversubscribed." }
        disk_bytes: { type: integer, minimum: 268435456, description: "The size of the writable disk. It can only grow." }
    VmBackupSchedule:
      type: object
      properties:
        every_seconds: { type: integer, minimum: 0, description: "The interval between backups, from 1 minute to 30 days; 0 turns them off." }
        keep_last: { type: integer, minimum: 1, maximum: 1000, description: "The number of scheduled backups to retain; 14 by default." }
    Vm:
      type: object
      required: [id, created_at, updated_at, resource_version, name, image, command, resources, labels, protected, desired_state, status,
        reason_code, detail, exit_code, status_since, run_epoch, node_id, driver, overlay_ipv6, source_id, operation]
      properties:
        id: { $ref: "#/components/schemas/Id" }
        created_at: { $ref: "#/components/schemas/Time" }
        updated_at: { $ref: "#/components/schemas/Time" }
        deleted_at: { $ref: "#/components/schemas/Time" }
        resource_version: { type: integer }
        name: { type: string, description: "Other VMs resolve it as <name>.vm.vt.internal." }
        image:
          type: object
          required: [ref, digest]
          properties:
            ref: { type: string }
            digest: { type: string, description: "The digest that the reference resolved to when the VM was created; empty if its disk started empty." }
            firmware: { type: string, description: "The firmware that boots the disk in the image; absent if the image is a root file system." }
            ssh_keys: { type: array, items: { type: string }, description: "The authorized SSH public keys; absent unless the image is a bootable disk." }
        command: { type: array, items: { type: string }, description: "Empty if the image's command is used." }
        resources:
          type: object
          required: [cpu_millis, memory_bytes, disk_bytes]
          properties:
            cpu_millis: { type: integer }
            memory_bytes: { type: integer }
            disk_bytes: { type: integer }
        labels: { type: object, additionalProperties: { type: string } }
        protected: { type: boolean, description: "Whether deletion is refused." }
        policy: { type: [string, "null"], description: "The name of its placement policy." }
        preemptible: { type: boolean, description: "Whether it may be stopped to free memory for a VM of higher priority." }
        nested_virtualization: { type: boolean, description: "Whether the guest may run VMs of its own." }
        user_data:
          type: [object, "null"]
          description: Its cloud-init user data. The content is never returned.
          required: [size_bytes, revision]
          properties:
            size_bytes: { type: integer }
            revision: { type: integer, description: "Increases when other user data is set, which makes cloud-init run again." }
        iso:
          type: [object, "null"]
          description: The image that holds the medium of its CD-ROM drive.
          required: [ref, digest]
          properties:
            ref: { type: string }
            digest: { type: string }
        guest_agent:
          enum: [responding, not_responding, not_running, restart_required, unknown, null]
          description: The state of the QEMU guest agent; null unless the VM boots by firmware and is running.
        preempted_by: { type: [string, "null"], description: "The VM for which it was stopped, until it starts again or moves." }
        requested_node_id: { type: [string, "null"], description: "The node requested for its first placement, until it is placed." }
        desired_state: { enum: [running, paused, stopped] }
        status: { enum: [creating, stopped, scheduling, starting, running, paused, stopping, error, deleting, unknown], description: "`unknown`: its node does not report." }
        reason_code: { type: [string, "null"], description: "Why it is not in the desired state, or how it stopped." }
        detail: { type: [string, "null"] }
        exit_code: { type: [integer, "null"], description: "The exit code of its command, if that exited on its own." }
        status_since: { $ref: "#/components/schemas/Time" }
        run_epoch: { type: integer, description: "Increases with each start; 0 before the first." }
        node_id: { type: [string, "null"], description: "The node that has its disk; null before the first start." }
        driver: { type: [string, "null"] }
        overlay_ipv6: { type: [string, "null"], description: "Its address, retained until the VM is deleted." }
        source_id: { type: [string, "null"], description: "The VM or template whose disk it was copied from." }
        backup:
          type: object
          description: The schedule and the state of its backups.
          required: [overdue]
          properties:
            every_seconds: { type: integer, description: "Absent if it has no scheduled backups." }
            keep_last: { type: integer }
            overdue: { type: boolean, description: "Whether the schedule has missed two backups in a row." }
            latest:
              type: object
              description: The successful backup with the newest data; absent if there is none.
              required: [backup_id, data_time]
              properties:
                backup_id: { type: string }
                data_time: { $ref: "#/components/schemas/Time" }
            last_failure:
              type: object
              description: The most recent failed backup; absent if a later one has succeeded.
              required: [backup_id, failed_at, reason_code]
              properties:
                backup_id: { type: string }
                failed_at: { $ref: "#/components/schemas/Time" }
                reason_code: { type: string }
                detail: { type: string }
        ha: { $ref: "#/components/schemas/VmHa" }
        restored_from:
          description: The backup of its latest restore.
          oneOf:
            - type: object
              required: [backup_id, data_time, restored_at]
              properties:
                backup_id: { type: string }
                data_time: { $ref: "#/components/schemas/Time" }
                restored_at: { $ref: "#/components/schemas/Time" }
            - type: "null"
        failed_operation:
          description: The VM's newest operation, if it failed recently and was not cancelled.
          oneOf:
            - type: object
              required: [id, kind, failed_at]
              properties:
                id: { type: string }
                kind: { type: string }
                node_id: { type: string, description: "The target of a migration." }
                reason_code: { type: string }
                detail: { type: string }
                failed_at: { $ref: "#/components/schemas/Time" }
            - type: "null"
        operation:
          description: The disk operation in progress.
          oneOf:
            - type: object
              required: [id, kind]
              properties:
                id: { type: string }
                kind: { enum: [snapshot, revert, clone, create, migrate, restore] }
            - type: "null"
