# Generated from DiskTransferFeature. Do not edit; run GeneratedFragmentsTest with -Dvt.golden.write=true.
paths:
  /v1/disk-imports:
    post:
      operationId: disk_imports.create
      summary: Import a disk or an ISO image
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                kind: { enum: [disk, iso], description: "Default: disk, which includes OVA archives." }
                url: { type: string, maxLength: 8192, description: "An HTTP or HTTPS URL that the server downloads, instead of an upload." }
                file_name: { type: string, minLength: 1, maxLength: 255, description: The name of the file to upload. }
                size_bytes: { type: integer, minimum: 1, maximum: 70368744177664, description: The length of the file to upload. }
                sha256: { type: string, pattern: "^[0-9a-fA-F]{64}$", description: The import fails unless the file has this checksum. }
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DiskImport" }
    get:
      operationId: disk_imports.list
      summary: List the running and recent imports
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DiskImports" }
  /v1/disk-imports/{import_id}:
    get:
      operationId: disk_imports.get
      summary: Get an import
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DiskImport" }
    delete:
      operationId: disk_imports.cancel
      summary: Cancel an import
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DiskImport" }
  /v1/disk-imports/{import_id}/parts:
    post:
      operationId: disk_imports.add_part
      summary: "Upload up to 8 MiB at an offset, after a number of zeros; continue at received_bytes"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DiskImport" }
  /v1/vms/{vm_id}/exports:
    post:
      operationId: disk_exports.create
      summary: Export a disk of a VM as qcow2
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                snapshot_id: { $ref: "#/components/schemas/Id", description: Required unless the VM is stopped. }
                disk_id: { $ref: "#/components/schemas/Id", description: "A data disk of the VM, instead of its root disk." }
                compress: { type: boolean }
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DiskExport" }
  /v1/disk-exports:
    get:
      operationId: disk_exports.list
      summary: List the running and recent exports
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DiskExports" }
  /v1/disk-exports/{export_id}:
    get:
      operationId: disk_exports.get
      summary: Get an export
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DiskExport" }
    delete:
      operationId: disk_exports.cancel
      summary: Cancel an export
      responses:
        "200":
          description: The resource
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DiskExport" }
  /v1/disk-exports/{export_id}/file:
    get:
      operationId: disk_exports.download
      summary: "Download a ready export, once"
      responses:
        "200":
          description: The file
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
components:
  responses: {  }
  schemas:
    DiskImport:
      type: object
      properties:
        id: { type: string }
        kind: { enum: [disk, iso] }
        status: { enum: [receiving, converting, storing, succeeded, failed] }
        file_name: { type: string }
        size_bytes: { type: integer, description: "The length of the file, if it is known." }
        received_bytes: { type: integer, description: How much of the file has arrived. The next part of an upload starts here. }
        percent: { type: integer, minimum: 0, maximum: 100, description: The progress of converting or storing. }
        result:
          type: object
          properties:
            image: { type: string, description: "The reference to use as a VM's image or ISO." }
            sha256: { type: string, description: The checksum of the imported file. }
            disk_bytes: { type: integer, description: The smallest disk_bytes of a VM with this disk. }
            firmware: { type: string, description: "bios or uefi: from the descriptor of an OVA, or else from the partition table." }
            cpu_millis: { type: integer, description: From the descriptor of an OVA. }
            memory_bytes: { type: integer, description: From the descriptor of an OVA. }
          required: [image, sha256]
        failure:
          type: object
          properties:
            reason: { enum: [disk_refused, checksum_mismatch, download_failed, conversion_failed, storage_failed, abandoned, cancelled] }
            detail: { type: string }
            hint: { type: string, description: What the user can do. }
          required: [reason, detail, hint]
      required: [id, kind, status, file_name, received_bytes, percent]
    DiskImports:
      type: object
      properties:
        items:
          type: array
          items:
            type: object
            properties:
              id: { type: string }
              kind: { enum: [disk, iso] }
              status: { enum: [receiving, converting, storing, succeeded, failed] }
              file_name: { type: string }
              size_bytes: { type: integer, description: "The length of the file, if it is known." }
              received_bytes: { type: integer, description: How much of the file has arrived. The next part of an upload starts here. }
              percent: { type: integer, minimum: 0, maximum: 100, description: The progress of converting or storing. }
              result:
                type: object
                properties:
                  image: { type: string, description: "The reference to use as a VM's image or ISO." }
                  sha256: { type: string, description: The checksum of the imported file. }
                  disk_bytes: { type: integer, description: The smallest disk_bytes of a VM with this disk. }
                  firmware: { type: string, description: "bios or uefi: from the descriptor of an OVA, or else from the partition table." }
                  cpu_millis: { type: integer, description: From the descriptor of an OVA. }
                  memory_bytes: { type: integer, description: From the descriptor of an OVA. }
                required: [image, sha256]
              failure:
                type: object
                properties:
                  reason: { enum: [disk_refused, checksum_mismatch, download_failed, conversion_failed, storage_failed, abandoned, cancelled] }
                  detail: { type: string }
                  hint: { type: string, description: What the user can do. }
                required: [reason, detail, hint]
            required: [id, kind, status, file_name, received_bytes, percent]
      required: [items]
    DiskExport:
      type: object
      properties:
        id: { type: string }
        vm_id: { type: string }
        status: { enum: [converting, ready, sending, succeeded, failed] }
        file_name: { type: string }
        percent: { type: integer, minimum: 0, maximum: 100, description: The progress of converting or sending. }
        size_bytes: { type: integer, description: "The length of the qcow2 file, once it is ready." }
        sha256: { type: string, description: "The checksum of the qcow2 file, once it is ready." }
        failure:
          type: object
          properties:
            reason: { enum: [disk_refused, checksum_mismatch, download_failed, conversion_failed, storage_failed, abandoned, cancelled] }
            detail: { type: string }
            hint: { type: string, description: What the user can do. }
          required: [reason, detail, hint]
      required: [id, vm_id, status, file_name, percent]
    DiskExports:
      type: object
      properties:
        items:
          type: array
          items:
            type: object
            properties:
              id: { type: string }
              vm_id: { type: string }
              status: { enum: [converting, ready, sending, succeeded, failed] }
              file_name: { type: string }
              percent: { type: integer, minimum: 0, maximum: 100, description: The progress of converting or sending. }
              size_bytes: { type: integer, description: "The length of the qcow2 file, once it is ready." }
              sha256: { type: string, description: "The checksum of the qcow2 file, once it is ready." }
              failure:
                type: object
                properties:
                  reason: { enum: [disk_refused, checksum_mismatch, download_failed, conversion_failed, storage_failed, abandoned, cancelled] }
                  detail: { type: string }
                  hint: { type: string, description: What the user can do. }
                required: [reason, detail, hint]
            required: [id, vm_id, status, file_name, percent]
      required: [items]
