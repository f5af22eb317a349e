# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
{{- $name := .Release.Name }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "hanse.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.nodes }}
  podManagementPolicy: Parallel  # No pod is ready until enough nodes run to form a quorum.
  selector:
    matchLabels: {{- include "hanse.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "hanse.labels" . | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: node
        checksum/settings: {{ print (include "hanse.settings" .) .Values.organisation.ca | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      terminationGracePeriodSeconds: 90
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ . | quote }}
        {{- end }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "hanse.selector" . | nindent 18 }}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels: {{- include "hanse.selector" $ | nindent 20 }}
            {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 8545
        runAsGroup: 8545
        fsGroup: 8545
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        {{- if not .Values.existingVolumes }}
        # Creates missing keys on the volume and prints the public enrolment.
        - name: enrol
          {{- include "hanse.container" . | nindent 10 }}
          {{- if .Values.p2p.external }}
          command:
            - sh
            - -ec
            - |
              case $POD in
                {{- range $index, $node := .Values.p2p.external }}
                {{ $name }}-{{ $index }}) address={{ $node.host }}:{{ $node.port | default 30300 | int }} ;;
                {{- end }}
                *) echo "p2p.external has no entry for $POD" >&2; exit 1 ;;
              esac
              exec hanse "$@" --address="$address"
            - sh
          {{- end }}
          args:
            - node
            - enrol
            - /var/lib/hanse/node
            - --name=$(POD)
            {{- if not .Values.p2p.external }}
            - --address=$(POD).{{ $name }}.{{ .Release.Namespace }}.svc:30300
            {{- end }}
            - --ca=/etc/hanse/settings/ca.crt
            {{- with .Values.organisation.governor }}
            - --governor={{ . }}
            {{- end }}
            {{- with .Values.organisation.smGovernor }}
            - --sm-governor={{ . }}
            {{- end }}
            {{- if .Values.encryption.enabled }}
            - --encrypt-password-file=/etc/hanse/encryption/password
            {{- end }}
            - --chain={{ .Values.chain }}
            {{- range .Values.groups }}
            - --group={{ . }}
            {{- end }}
            {{- range include "hanse.clientHosts" . | splitList "," }}
            - {{ printf "--web3-host=%s" . | quote }}
            {{- end }}
        {{- end }}
        # Waits for the operator's approval, installs it and writes config.ini.
        - name: configure
          {{- include "hanse.container" . | nindent 10 }}
          args:
            - node
            - configure
            - /var/lib/hanse/node
            - --name=$(POD)
            - --settings=/etc/hanse/settings/settings.ini
            - --approval=/etc/hanse/approval
            - --wait
        {{- if .Values.encryption.enabled }}
        # Encrypts a node that was created without encryption, and changes nothing otherwise.
        - name: encrypt
          {{- include "hanse.container" . | nindent 10 }}
          args: [encryption, "on", /var/lib/hanse/node, --encrypt-password-file=/etc/hanse/encryption/password]
        {{- end }}
      containers:
        # There is no liveness probe, because a restart fixes neither a full disk nor a halted group.
        - name: node
          {{- include "hanse.container" . | nindent 10 }}
          args: [node, run, --dir, /var/lib/hanse/node]
          ports:
            - {name: p2p, containerPort: 30300}
            - {name: fisco, containerPort: 20200}
            - {name: web3, containerPort: 8545}
            - {name: metrics, containerPort: 8600}
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
      volumes:
        - name: settings
          configMap: {name: {{ $name }}-settings}
        # The operator creates this ConfigMap. It is outside the release, so a rollback restores no revoked credential.
        - name: approval
          configMap: {name: {{ $name }}-approval, optional: true}
        {{- if .Values.encryption.enabled }}
        - name: encryption
          secret: {secretName: {{ include "hanse.encryptionSecret" . | quote }}, defaultMode: 0440}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  # Uninstalling the release or lowering `nodes` keeps the claims.
  volumeClaimTemplates:
    {{- range .Values.backups.enabled | ternary (list "data" "backups") (list "data") }}
    {{- $volume := eq . "data" | ternary $.Values.storage $.Values.backups }}
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: {{ . }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $volume.className }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources:
          requests: {storage: {{ $volume.size | quote }}}
    {{- end }}
