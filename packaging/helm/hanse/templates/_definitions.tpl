{{/*
SPDX-License-Identifier: Apache-2.0
Copyright the Hanse authors
*/}}

{{/* A StatefulSet's selector cannot change, so existing pods and volumes depend on this label. */}}
{{- define "hanse.selector" -}}
app: {{ .Release.Name | quote }}
{{- end }}

{{/* These contain no version, so that a new chart version alone restarts no node. */}}
{{- define "hanse.labels" -}}
{{ include "hanse.selector" . }}
app.kubernetes.io/name: hanse
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The checks that the schema cannot express, or whose schema error would print a secret. */}}
{{- define "hanse.check" -}}
{{- $organisation := .Values.organisation }}
{{- if contains "PRIVATE KEY" $organisation.ca }}
{{- fail "organisation.ca contains a private key; pass only ca/ca.crt" }}
{{- end }}
{{- if and .Values.p2p.external (ne (len .Values.p2p.external) (int .Values.nodes)) }}
{{- fail (printf "p2p.external needs one entry for each of the %d nodes" (int .Values.nodes)) }}
{{- end }}
{{- if .Values.backups.enabled }}
{{- $claims := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name | dig "spec" "volumeClaimTemplates" list }}
{{- $adopted := and .Release.IsInstall (lookup "v1" "Pod" .Release.Namespace (printf "%s-0" .Release.Name)) }}
{{- if or (eq (len $claims) 1) (and $adopted .Values.existingVolumes) }}
{{- fail "Kubernetes cannot add the backup volumes to running pods; set backups.enabled=false, then see docs/operate/kubernetes.md#add-the-backup-volumes" }}
{{- end }}
{{- end }}
{{- if not .Values.existingVolumes }}
{{- if not (contains "BEGIN CERTIFICATE" $organisation.ca) }}
{{- fail "run `hanse org new DIR --name NAME`, then pass --set-file organisation.ca=DIR/ca/ca.crt" }}
{{- end }}
{{- range .Values.groups }}
{{- $key := hasSuffix ":sm" . | ternary "smGovernor" "governor" }}
{{- if not (get $organisation $key) }}
{{- fail (printf "group %s needs organisation.%s, the account that `hanse org new` printed" . $key) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* How many pods may be evicted at once. The tolerance is that of src/protocol/consensus_kind.hpp. */}}
{{- define "hanse.evictions" -}}
{{- $budget := .Values.disruptionBudget }}
{{- $sealers := $budget.sealers | default .Values.nodes | int }}
{{- $tolerated := div (max 0 (sub $sealers 1)) (eq $budget.consensus "raft" | ternary 2 3) }}
{{- if kindIs "invalid" $budget.maxUnavailable }}
{{- min 1 $tolerated }}
{{- else if gt (int $budget.maxUnavailable) (int $tolerated) }}
{{- fail (printf "%d %s sealers lose their quorum if more than %d stop; remove disruptionBudget.maxUnavailable, or correct disruptionBudget.sealers and consensus" $sealers $budget.consensus $tolerated) }}
{{- else }}
{{- int $budget.maxUnavailable }}
{{- end }}
{{- end }}

{{- define "hanse.encryptionSecret" -}}
{{ .Values.encryption.secret | default (printf "%s-encryption" .Release.Name) }}
{{- end }}

{{/* The names by which clients reach the nodes, separated by commas. */}}
{{- define "hanse.clientHosts" -}}
{{- $service := printf "%s-rpc" .Release.Name }}
{{- $qualified := printf "%s.%s" $service .Release.Namespace }}
{{- $own := list $service $qualified (printf "%s.svc" $qualified) (printf "%s.svc.cluster.local" $qualified) }}
{{- concat $own (list (printf "*.%s.%s.svc" .Release.Name .Release.Namespace)) .Values.clients.hosts | join "," }}
{{- end }}

{{/* The keys of config.ini. `hanse node configure` adds the name, the chain, the groups and the approved peers. */}}
{{- define "hanse.settings" -}}
{{- $p2p := dict "listen_host" "0.0.0.0" "listen_port" 30300 }}
{{- $rpc := dict "listen_host" "0.0.0.0" "native_port" 20200 "console_port" 8600 }}
{{- /* Prometheus's pod address changes, so the network policy selects who may read the metrics. */}}
{{- if and .Values.monitoring.podMonitor .Values.networkPolicy.enabled }}
  {{- $_ := set $rpc "monitoring_clients" "10.0.0.0/8, 100.64.0.0/10, 172.16.0.0/12, 192.168.0.0/16, fc00::/7" }}
{{- end }}
{{- if .Values.p2p.external }}
  {{- $peers := list }}
  {{- range until (int .Values.nodes) }}
    {{- $peers = append $peers (printf "%s-%d.%s.%s.svc:30300" $.Release.Name . $.Release.Name $.Release.Namespace) }}
  {{- end }}
  {{- $_ := set $p2p "peers" (join ", " $peers) }}
{{- end }}
{{- if not .Values.existingVolumes }}
  {{- $_ := set $rpc "remote_clients" .Values.clients.access }}
  {{- $_ = set $rpc "allowed_origins" "" }}
  {{- $names := list }}
  {{- range include "hanse.clientHosts" . | splitList "," }}
    {{- if not (contains ":" .) }}{{ $names = append $names . }}{{ end }}
  {{- end }}
  {{- $_ = set $rpc "allowed_hosts" (join ", " $names) }}
  {{- range .Values.groups }}
    {{- if not (hasSuffix ":sm" .) }}{{ $_ = set $rpc "web3_port" 8545 }}{{ end }}
  {{- end }}
  {{- if eq .Values.clients.access "secured" }}
    {{- $_ = set $rpc "access_policy" "conf/access.ini" }}
    {{- if hasKey $rpc "web3_port" }}
      {{- $_ = set $rpc "web3_certificate" "conf/web3.crt" }}
      {{- $_ = set $rpc "web3_key" "conf/web3.key" }}
    {{- end }}
  {{- end }}
{{- end }}
{{- $sections := dict "p2p" $p2p "rpc" $rpc "log" (dict "file" "") }}
{{- if .Values.backups.enabled }}
  {{- $_ := set $sections "backup" (dict "directory" "/var/backups/hanse" "keep" 3) }}
{{- end }}
{{- range $section, $keys := .Values.config }}
  {{- $merged := get $sections $section | default dict }}
  {{- range $key, $value := $keys }}{{ $_ := set $merged $key $value }}{{ end }}
  {{- $_ := set $sections $section $merged }}
{{- end }}
{{- range $section, $keys := $sections }}
[{{ $section }}]
{{- range $key, $value := $keys }}
{{- /* YAML reads `yes` as a Boolean, and Helm would print a large number with an exponent. */}}
{{- if kindIs "bool" $value }}{{ $value = ternary "yes" "no" $value }}{{ end }}
{{- if kindIs "float64" $value }}{{ $value = int64 $value }}{{ end }}
{{ printf "%s = %v" $key $value | trim }}
{{- end }}
{{- end }}
{{- end }}

{{/* The fields that all containers share. */}}
{{- define "hanse.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
env:
  - name: POD
    valueFrom: {fieldRef: {fieldPath: metadata.name}}
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: data, mountPath: /var/lib/hanse}
  - {name: settings, mountPath: /etc/hanse/settings, readOnly: true}
  - {name: approval, mountPath: /etc/hanse/approval, readOnly: true}
  {{- if .Values.backups.enabled }}
  - {name: backups, mountPath: /var/backups/hanse}
  {{- end }}
  {{- if .Values.encryption.enabled }}
  - {name: encryption, mountPath: /etc/hanse/encryption, readOnly: true}
  {{- end }}
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* Takes the chart's context and the name of a file in packaging/monitoring, to which `monitoring` is a link. */}}
{{- define "hanse.monitoringFile" -}}
{{- $path := printf "monitoring/%s" (last .) }}
{{- (first .).Files.Get $path | required (printf "the chart lacks %s; copy it with `helm package`" $path) }}
{{- end }}
